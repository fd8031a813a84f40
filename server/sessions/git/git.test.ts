import { mkdir, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { type Command, ProcessGroup } from "../../agents/process/process-group.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { decodeLines, decodePath, Git, GitError, joinRecords, splitBytes } from "./git.ts";
import { globalIgnoreRules } from "./global-ignore-rules.ts";
import { objectHeaders, readObjects } from "./read-objects.ts";

/** Returns git that writes these pieces to standard error, and ends. */
function ending(exitCode: number | null, errors: readonly string[] = [], output = "") {
  const streamOf = (pieces: readonly string[]) => Readable.from(pieces.map((piece) => Buffer.from(piece)));
  const ended = Promise.resolve({ exitCode });
  const start = async () => stub({ stdin: new PassThrough().resume(), stdout: streamOf([output]), stderr: streamOf(errors), ended });
  return new Git({ start }, tmpdir());
}

test("a reader that begins after git has exited gets all output", async () => {
  let ended: Promise<unknown> | undefined;
  const start = async (command: Command) => {
    const git = await ProcessGroup.start(command);
    ended = git.ended;
    return git;
  };
  let read = "";
  await new Git({ start }, tmpdir()).read(["version"], {}, async (output) => {
    await ended;
    read = await text(output);
  });
  expect(read).toMatch(/^git version/);
});

test("the last 200 lines of standard error are kept, without empty ones and those that the caller takes", async () => {
  const onLine = (line: string) => line.endsWith("%");
  const { lines } = await ending(1, ["1%\r2%\ron", "e\n\n", `${"x".repeat(8193)}\n`, "last"]).run([], { onLine });
  expect(lines).toEqual(["one", "x".repeat(8192), "last"]);
  const many = Array.from({ length: 201 }, (_, index) => String(index));
  expect((await ending(1, [many.join("\n")]).run([])).lines).toEqual(many.slice(1));
});

test("a failure has the reasons that git gives, and a text loses only its last line feed", async () => {
  const failed = ending(1, ["hint: no\nremote: one\nerror: two\nwarning: error: no\nfatal: three\n"]);
  await expect(failed.text([])).rejects.toEqual(new GitError("Git has failed. one two three"));
  await expect(ending(null).run([])).rejects.toThrow("Git was stopped");
  expect(await ending(0, [], " a\n\n").text([])).toBe(" a\n");
});

test("a git that cannot be started is explained", async () => {
  const failing = (error: Error) => new Git({ start: () => Promise.reject(error) }, tmpdir()).run([]);
  await expect(failing(Object.assign(new Error("spawn"), { code: "ENOENT" }))).rejects.toThrow("Git is not installed");
  await expect(failing(new AgentError(stub({ message: "No sandbox." })))).rejects.toEqual(new GitError("No sandbox."));
  await expect(failing(new RangeError("Other."))).rejects.toBeInstanceOf(RangeError);
});

async function* endless() {
  for (;;) yield await setImmediate(Buffer.alloc(4096));
}

const REASON = new Error("The reason.");
const READING = ["hash-object", "--stdin"];
const outside = Git.outside(tmpdir());

test("a signal stops git, and its reason is the error", async () => {
  await expect(ending(0).run([], { signal: AbortSignal.abort(REASON) })).rejects.toBe(REASON);
  const stop = new AbortController();
  const stopped = outside.read(READING, { input: endless(), signal: stop.signal }, async (output) => {
    stop.abort(REASON);
    output.resume();
  });
  await expect(stopped).rejects.toBe(REASON);
});

test("a failing input stops git", async () => {
  async function* failing() {
    yield Buffer.alloc(1);
    throw REASON;
  }
  await expect(outside.run(READING, { input: failing() })).rejects.toBe(REASON);
});

test("a failing reader stops git", async () => {
  await expect(outside.read(READING, { input: endless() }, () => Promise.reject(REASON))).rejects.toBe(REASON);
});

test("git ignores the user's settings, and later variables take precedence", async () => {
  const home = await temporaryFolder();
  await writeFile(join(home, ".gitconfig"), "[user]\nname = Ada\n");
  expect(await Git.outside(home, { HOME: home }).text(["config", "--list"])).toBe("");
  const git = Git.outside(home, { GIT_AUTHOR_NAME: "Old", GIT_AUTHOR_EMAIL: "kept@example.com" }).with({
    GIT_AUTHOR_NAME: "New",
    GIT_AUTHOR_DATE: "@1 +0000",
  });
  const environment = { GIT_AUTHOR_DATE: "@2 +0000" };
  expect(await git.text(["var", "GIT_AUTHOR_IDENT"], { environment })).toBe("New <kept@example.com> 2 +0000");
});

test("records are split and joined, and bytes that are not UTF-8 stay distinct", () => {
  const latin = (value: string) => Buffer.from(value, "latin1");
  expect(["", "a", "a\0\0b\nc\0"].map((value) => splitBytes(latin(value), "\0").map(String))).toEqual([[], ["a"], ["a", "", "b\nc"]]);
  expect(String(joinRecords([latin("a"), latin("b")]))).toBe("a\0b\0");
  expect([Buffer.from("größe"), latin("\x7f\x80\xff")].map(decodePath)).toEqual(["größe", "\x7f\\x80\\xff"]);
  expect(["\xc3\xa9\n\xe8\n", "\xe8\n\n\xc3\xa9"].map(latin).map(decodeLines)).toEqual(["é\nè\n", "è\n\né"]);
});

test("objects are read by their sizes, whatever they contain, and missing ones are omitted", async () => {
  const [id, nested] = ["a".repeat(64), "a blob 1\nx\n"];
  const output = `${id} blob ${nested.length}\n${nested}\nb c 1 missing\n${id} tree 0\n\n`;
  const contents = await readObjects(ending(0, [], output), ["one", "b c 1", "empty"]);
  expect([...contents].map(String)).toEqual([`one,${nested}`, "empty,"]);
  await expect(readObjects(ending(0, [], `${id} blob 9\nshort`), [id])).rejects.toBeInstanceOf(GitError);
  expect(await objectHeaders(ending(0, [], `b missing\n${id} blob 7\n`), ["b", id])).toEqual([{ id, type: "blob", size: 7 }]);
});

test("only a session in place has the user's ignore rules, from the file that the last settings name", async () => {
  const home = await temporaryFolder();
  const rules = () => globalIgnoreRules({ inPlaceFolder: home });
  const write = async (path: string, content: string) => {
    await mkdir(dirname(join(home, path)), { recursive: true });
    await writeFile(join(home, path), content);
  };
  vi.stubEnv("HOME", home).stubEnv("XDG_CONFIG_HOME", "").stubEnv("GIT_CONFIG_GLOBAL", "");
  expect(await rules()).toBe("");
  await write(".config/git/ignore", "\ufeffdefault");
  expect([await rules(), await globalIgnoreRules({ inPlaceFolder: null })]).toEqual(["default\n", ""]);
  vi.stubEnv("XDG_CONFIG_HOME", join(home, "xdg"));
  for (const [size, length] of [
    [LIMITS.fileBytes, LIMITS.fileBytes + 1],
    [LIMITS.fileBytes + 1, 0],
  ] as const) {
    await write("xdg/git/ignore", "x".repeat(size));
    expect((await rules()).length).toBe(length);
  }
  for (const [file, name] of Object.entries({ "xdg/git/config": "first", ".gitconfig": "second", named: "third" })) {
    await write(name, name);
    await write(file, `[core]\nexcludesFile = ~/${name}\n`);
    if (file === "named") vi.stubEnv("GIT_CONFIG_GLOBAL", join(home, file));
    expect(await rules()).toBe(`${name}\n`);
  }
});
