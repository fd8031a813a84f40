import { execFileSync, spawnSync } from "node:child_process";
import { open } from "node:fs/promises";
import { devNull } from "node:os";
import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { checkUrl } from "./arguments.ts";
import { type CommandLine, readCommandLine } from "./command-line.ts";
import { COMMANDS } from "./commands.ts";
import { UsageError } from "./errors.ts";
import { helpHint, helpOf, helpOfAll, overview, unknownCommand } from "./help.ts";
import { DIMINUENDO } from "./testing/bridge-process.ts";

const ID = "126cc517-ba80-4473-b59d-b0de11420f13";

function read(name: string, ...args: string[]): CommandLine | null {
  const command = COMMANDS.find((candidate) => candidate.name === name);
  if (command === undefined) throw new Error(`There is no ${name}.`);
  return readCommandLine(command, args);
}

test("a line has its arguments and options, with the declared types", () => {
  expect(read("files get", ID, "a b.txt", "--version=3", "-o", "copy", "--url", "http://h")).toEqual({
    args: [ID, "a b.txt"],
    options: { version: 3, output: "copy", json: false, url: "http://h", token: undefined, help: false },
  });
  expect(read("run")).toMatchObject({ args: [""], options: { attach: [] } });
  expect(read("run", "-", "--attach=a", "--attach=b")).toMatchObject({ args: ["-"], options: { attach: ["a", "b"] } });
  expect(read("run", "--", "--not-an-option")?.args).toEqual(["--not-an-option"]);
  expect(read("search", "two", "words")?.args).toEqual(["two", "words"]);
});

test("listing the commands does not load the SDK's clients", () => {
  const program = `
    require("node:module").registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
    import(${JSON.stringify(new URL("./commands.ts", import.meta.url))});`;
  const loaded = execFileSync(process.execPath, ["-e", program], { encoding: "utf8" });
  expect(loaded).toContain("commands/integrations/webhooks.ts");
  expect(loaded).not.toContain("typescript/src/index.ts");
});

test.each([
  ["sessions show", [], /SESSION is missing/],
  ["run", ["Write", "a", "text"], /Unexpected argument: a\. Quote/],
  ["run", ["x", "--aprove"], /^Unknown option '--aprove'\. Did you mean --approve\?$/],
  ["sessions list", ["--limt=3"], /^Unknown option '--limt'\. Did you mean --limit\?$/],
  ["sessions list", ["s"], /Unexpected argument 's'/],
  ["sessions export", [ID, "--format", "pdf"], /--format must be one of markdown, jsonl/],
  ["sessions show", [""], /SESSION must be the ID of a session/],
  ["run", ["x", "--session", " "], /--session must be the ID of a session/],
  ["completion", ["tcsh"], /SHELL must be one of bash, zsh, fish/],
])("%s %j is rejected", (name, args, message) => {
  expect(() => read(name, ...args)).toThrow(UsageError);
  expect(() => read(name, ...args)).toThrow(message);
});

test.each(["nowhere", "ftp://example.com"])("%s is no address of a gateway", (url) => {
  expect(() => checkUrl(url)).toThrow("Invalid URL of the gateway");
});

test.each(["0", "-1", "1.5", "many", "9007199254740993"])("%s is no count", (value) => {
  expect(() => read("sessions list", `--limit=${value}`)).toThrow("--limit must be a positive integer.");
});

test("help lists every command, and every option of each", () => {
  for (const { name, options } of COMMANDS) {
    expect(read(name, "--help")).toBeNull();
    expect(helpOfAll()).toMatch(new RegExp(`^  ${name}\\b`, "m"));
    for (const option of Object.keys(options)) expect(helpOf(name)).toMatch(new RegExp(`^ .*--${option}\\b`, "m"));
  }
  expect(helpOfAll("sessions")).toMatch(/^ {2}list {2}/m);
  expect(helpOfAll("sessions")).not.toContain("chat");
});

test("without arguments and without a terminal, the command says why it opens nothing", () => {
  const { status, stderr } = spawnSync(process.execPath, [DIMINUENDO], { encoding: "utf8" });
  expect(status).toBe(2);
  expect(stderr).toContain("needs a terminal");
});

test("the first help fits a screen, and names the first word of every command", () => {
  const lines = overview().split("\n");
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
  const named = lines.slice(1, -5).flatMap((line) => (line.startsWith("    ") ? line.match(/[\w-]+/g) : line.match(/(?<=^ {2})\S+/)) ?? []);
  expect(new Set(named)).toEqual(new Set(COMMANDS.map(({ name }) => name.split(" ")[0])));
});

test("a pipe gets the first help too, and with --all the commands in alphabetical order", () => {
  const help = (...args: string[]) => execFileSync(process.execPath, [DIMINUENDO, "--help", ...args], { encoding: "utf8" });
  expect(help()).toBe(overview());
  expect(help("--all").match(/(?<=^ {2})[a-z][a-z-]*( [a-z][a-z-]*)*/gm)).toEqual(COMMANDS.map(({ name }) => name).sort());
});

test.each([
  ["", "sesions", "Unknown command: sesions. Did you mean sessions?"],
  ["", "--verison", "Unknown command: --verison. Did you mean --version?"],
  ["sessions", "lsit", "Unknown command: sessions lsit. Did you mean sessions list?"],
  ["operator", "domain", "Unknown command: operator domain. Did you mean operator domains?"],
  ["", "xyzzy", "Unknown command: xyzzy."],
])("in the group %j, %s is answered with: %s", (group, word, message) => {
  expect(unknownCommand(group, word)).toBe(`${message}\n${helpHint(group)}`);
});

test("help fits narrow terminals and loses no word", () => {
  const words = (text: string) => text.split(/\s+/).toSorted();
  for (const [wide, narrow] of [
    [helpOfAll(), helpOfAll("", 60)],
    [helpOf("run"), helpOf("run", 60)],
  ] as const) {
    expect(words(narrow)).toEqual(words(wide));
    expect(Math.max(...narrow.split("\n").map((line) => line.length))).toBeLessThanOrEqual(60);
  }
});

test("the advice after an invalid command line names every option of the command", () => {
  for (const { name, options } of COMMANDS) {
    for (const option of Object.keys(options)) expect(helpHint(name)).toContain(`--${option}`);
  }
});

testWith("bash")("the example of each command is a valid command line of it", async () => {
  // An example may write a file.
  const cwd = await temporaryFolder();
  const program = `diminuendo() { printf '%s\\n' "$@"; }; source() { cat "$1"; }; ID=${ID}; DISCARD=${ID}`;
  for (const { name, example } of COMMANDS) {
    const words = execFileSync("bash", ["--norc", "-c", `${program}; ${example}`], { encoding: "utf8", cwd })
      .trimEnd()
      .split("\n");
    expect(words.splice(0, name.split(" ").length).join(" ")).toBe(name);
    // Concordance parses its own arguments.
    if (name !== "concordance") expect(read(name, ...words)).not.toBeNull();
  }
});

test("a command fails if its output cannot be written", async () => {
  const readOnly = await open(devNull, "r");
  onTestFinished(() => readOnly.close());
  const result = spawnSync(process.execPath, [DIMINUENDO, "--help"], { stdio: ["ignore", readOnly.fd, "pipe"], encoding: "utf8" });
  expect([result.status, result.stderr]).toEqual([1, expect.stringContaining("The output cannot be written: EBADF")]);
});
