import { realpathSync } from "node:fs";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { RestClient } from "#sdk";
import { createRepository, git } from "../../server/test/fixtures/git-repository.ts";
import { readCommandLine } from "./command-line.ts";
import { COMMANDS } from "./commands.ts";
import { isConfirmed, isInteractive } from "./confirmation.ts";
import { UsageError } from "./errors.ts";
import { findRepository, readSource, withCurrentSource } from "./options/repository-options.ts";
import { withSessionIds } from "./session-arguments.ts";
import { latestSession } from "./session-reference.ts";

vi.mock("./confirmation.ts");

const idOf = (digit: number) => `${String(digit).repeat(8)}-0000-0000-0000-000000000000`;
const SESSIONS = [
  { name: "Elsewhere", source: { repositoryId: "other" } },
  { name: "Twin", createdBy: "bob" },
  { name: "Twin", metadata: { automation: {} } },
  { name: "Fix\x1b[2J it" },
  { name: "cafe" },
].map((fields, index) => ({ id: idOf(index), createdBy: "ann", metadata: {}, source: { repositoryId: "here" }, ...fields }));
let location: string;
let printed: () => string;
const rest = {
  me: { read: async () => ({ body: { userId: "ann" } }) },
  sessions: { list: ({ idPrefix = "" } = {}) => SESSIONS.filter(({ id }) => id.startsWith(idPrefix)) },
  repositories: { list: () => [{ id: "here", name: "shop", location }], read: async () => ({ body: { uncommittedFiles: 1 } }) },
} as unknown as RestClient;

beforeEach(() => {
  location = realpathSync(".");
  vi.mocked(isInteractive).mockReturnValue(true);
  vi.mocked(isConfirmed).mockResolvedValue(false);
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  printed = () => write.mock.calls.join("");
  return () => write.mockRestore();
});

async function resolve(text: string): Promise<readonly string[]> {
  const command = COMMANDS.find(({ name }) => `${text} `.startsWith(`${name} `));
  const line = command && readCommandLine(command, text.slice(command.name.length).split(" ").slice(1), isInteractive());
  if (!line) throw new Error(`Not a command: ${text}`);
  return (await withSessionIds(rest, command, line)).args;
}

test.each([
  ["sessions test", [idOf(3)]],
  ["sessions pull-request", [idOf(3)]],
  ["files get a.txt", [idOf(3), "a.txt"]],
  ["files list src", [idOf(3), "src"]],
  ["reviews dismiss 1 2", [idOf(3), "1", "2"]],
  ["files list elsewhere", [idOf(0), ""]],
  ["land cafe 1111", [idOf(4), idOf(1)]],
  ["storage free --all", [""]],
])("%s finds its session without a question, and names a default", async (text, args) => {
  expect(await resolve(text)).toEqual(args);
  expect(printed()).toBe(args[0] === idOf(3) ? "Session 33333333: Fix it\n" : "");
});

test.each([
  "land",
  "sessions delete --yes",
  "sessions rewind -y",
  "sessions ship --yes",
  "sessions discard a",
  "sessions pull-request --ready",
])("%s asks before it uses the default", async (text) => {
  await expect(resolve(text)).rejects.toThrow("Nothing was changed.");
  vi.mocked(isConfirmed).mockResolvedValue(true);
  expect((await resolve(text))[0]).toBe(idOf(3));
});

test.each([
  ["sessions delete Else", "No session is named"],
  ["land 333", "at least its first 4 characters"],
  [`run x --session ${idOf(3)}0`, "No session is named"],
  ["sessions show twin", "Several sessions are named"],
  ["sessions delete ", "must be the ID"],
  ["sessions rename-branch 4444", "NAME is missing"],
])("%s is an invalid command line", async (text, message) => {
  await expect(resolve(text)).rejects.toThrow(UsageError);
  await expect(resolve(text)).rejects.toThrow(message);
});

test("a terminal uses the registered repository, unless the options name another", async () => {
  expect(await latestSession(rest)).toBe(idOf(3));
  expect(await withCurrentSource(rest, {})).toEqual({ source: "here" });
  expect(printed()).toContain("--uncommitted");
  expect(await withCurrentSource(rest, { project: "p" })).toEqual({ project: "p" });
  location = "/other";
  expect(await withCurrentSource(rest, {})).toEqual({});
  await expect(resolve("sessions show")).rejects.toThrow("SESSION is missing");
});

test("the folder of a script selects nothing", async () => {
  vi.mocked(isInteractive).mockReturnValue(false);
  await expect(resolve("sessions show")).rejects.toThrow(/SESSION is missing.*redirected/);
  await expect(resolve("files list src")).rejects.toThrow("No session is named");
  expect(await latestSession(rest)).toBe(idOf(0));
  expect(await withCurrentSource(rest, {})).toEqual({});
  expect(printed()).toMatch(/^The agent starts in an empty folder.*--source \.\n$/);
});

test("a worktree stands for its repository at its own branch, and an unregistered repository is reported", async () => {
  location = realpathSync(await createRepository({ "a.txt": "a" }));
  await git(location, "worktree", "add", "-b", "fix#1", "../linked");
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(`${location}/../linked`);
  const start = async (values = {}) => readSource(rest, await withCurrentSource(rest, values));
  expect(await start()).toEqual({ source: { repositoryId: "here", ref: "fix#1" } });
  expect(await resolve("sessions changes")).toEqual([idOf(3)]);
  await expect(findRepository(rest, ".")).rejects.toThrow("not a registered");
  await expect(start({ uncommitted: true })).rejects.toThrow("only the commits of a branch");
  await git(process.cwd(), "switch", "--detach");
  await expect(start()).rejects.toThrow("only the commits of a branch");
  location = "/other";
  expect(await start()).toEqual({});
  expect(printed()).toContain("without this git repository");
});

test("an unknown option is named without the advice of the parser", async () => {
  await expect(resolve("devices remove --yes x")).rejects.toThrow(/^Unknown option '--yes'\.$/);
});
