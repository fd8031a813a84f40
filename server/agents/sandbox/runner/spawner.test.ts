import { execFile } from "node:child_process";
import { once } from "node:events";
import { buffer, text } from "node:stream/consumers";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { type Command, type RunningProcess, signalGroup } from "../../process/process-group.ts";
import { groupOf } from "../../process/process-table.ts";
import { startBySpawner } from "./spawner.ts";

const shell = (command: string) => startBySpawner({ command, args: [], cwd: ".", env: { PATH: "/usr/bin:/bin" }, shell: true });

test("a program gets its input and folder, and is no child of this process", async () => {
  const program = await shell(`cat; pwd >&2; test $PPID != ${process.pid} && exit 3`);
  program.stdin.end("input");
  const results = await Promise.all([text(program.stdout), text(program.stderr), program.ended]);
  expect(results).toEqual(["input", `${process.cwd()}\n`, { exitCode: 3, signal: null }]);
  await expect(startBySpawner({ command: "missing", args: [], cwd: "/", env: {}, shell: false })).rejects.toMatchObject({ code: "ENOENT" });
});

test("if the spawner is killed, its programs end and the next one starts", async () => {
  const program = await shell("echo $PPID; sleep 1000");
  program.stderr.resume();
  const [parent] = await once(program.stdout, "data");
  process.kill(Number(parent), "SIGKILL");
  expect(await program.ended).toMatchObject({ signal: "SIGKILL" });
  const next = await shell("echo next");
  expect(await Promise.all([text(next.stdout), text(next.stderr)])).toEqual(["next\n", ""]);
  await expect.poll(() => signalGroup(program.pid, 0)).toBe(false);
});

const plain = (script: string, more: Partial<Command> = {}) =>
  startBySpawner({ command: "sh", args: ["-c", script], cwd: ".", env: { PATH: "/usr/bin:/bin" }, shell: false, plainInput: "", ...more });
const results = ({ stdout, stderr, ended }: RunningProcess) => Promise.all([buffer(stdout), text(stderr), ended]);
const SUCCESS = { exitCode: 0, signal: null };

test("plain programs follow each other in one shell, with their exact input, arguments and variables", async () => {
  const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => 255 - byte));
  const odd = "it's $HOME `id` \\ %s \" \n ü 日本\u0081\u0001";
  const script = 'cat; printf %s "$0$ODD" >&2; exit 129';
  const first = await plain("", {
    args: ["-c", script, odd],
    env: { PATH: "/usr/bin:/bin", ODD: odd },
    plainInput: bytes.toString("latin1"),
  });
  expect(await results(first)).toEqual([bytes, odd + odd, { exitCode: 129, signal: null }]);
  const second = await plain('head -c 999999 /dev/zero; cat; printf %s "$ODD" >&2');
  // Too late for the first one.
  await first.kill();
  const [output, ...rest] = await results(second);
  expect([second.pid, output.length, ...rest]).toEqual([first.pid, 999_999, "", SUCCESS]);
  // The shell adds no message.
  expect(await results(await plain("kill -KILL $$"))).toEqual([Buffer.alloc(0), "", { exitCode: null, signal: "SIGKILL" }]);
});

test("what a plain program leaves behind is ended", async () => {
  const [left, ...rest] = await results(await plain("sleep 100 & echo $!"));
  expect(rest).toEqual(["", SUCCESS]);
  await expect.poll(() => groupOf(Number(left))).toBe(null);
});

test("a plain program that no shell starts is left to the runner", async () => {
  for (const more of [{ command: "missing" }, { cwd: "/missing" }]) await expect(plain("", more)).rejects.toMatchObject({ code: "ENOENT" });
  await expect(plain("\0")).rejects.toThrow();
  expect(await results(await plain("", { env: { PATH: "/usr/bin:/bin", "no name": "" } }))).toEqual([Buffer.alloc(0), "", SUCCESS]);
  const many = await Promise.all(Array.from({ length: 6 }, async (_, index) => results(await plain(`printf ${index}`))));
  expect(many.map(([output]) => output).join("")).toBe("012345");
});

test("a plain program that is stopped can clean up, and one whose output nobody reads can be killed", async () => {
  const program = await plain("trap 'echo clean; exit' TERM; echo >&2; while :; do :; done");
  await once(program.stderr, "data");
  expect((await Promise.all([text(program.stdout), program.end(100_000)]))[0]).toBe("clean\n");
  const unread = await plain("exec yes");
  await unread.kill();
  expect([await unread.ended, signalGroup(program.pid, 0)]).toEqual([{ exitCode: null, signal: "SIGKILL" }, false]);
});

test("a process waits for its programs, but not for the idle spawner and shell", async () => {
  const script = `
    const { startBySpawner } = await import(${JSON.stringify(new URL("spawner.ts", import.meta.url).href)});
    for (const plainInput of [undefined, "", ""]) {
      const program = await startBySpawner({ command: "/bin/echo", args: ["done"], cwd: "/", env: {}, shell: false, plainInput });
      program.stderr.resume();
      program.stdout.pipe(process.stdout);
      await program.ended;
    }`;
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", script], { timeout: 100_000 });
  expect(stdout).toBe("done\n".repeat(3));
});
