import { execFile } from "node:child_process";
import { once } from "node:events";
import { buffer, text } from "node:stream/consumers";
import { setImmediate as nextTurn } from "node:timers/promises";
import { promisify } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { signalGroup } from "../../process/process-group.ts";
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

test("input and output that fill the pipes in both directions do not block each other", async () => {
  const input = Buffer.alloc(2 ** 21);
  const copy = async () => {
    const { stdin, stdout, stderr } = await shell("cat");
    stdin.end(input);
    stderr.resume();
    expect((await buffer(stdout)).length).toBe(input.length);
  };
  await Promise.all(Array.from({ length: 32 }, copy));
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

test("the processes that a program leaves behind are killed", async () => {
  const program = await shell("sleep 100 & echo $!");
  const [left, ...rest] = await Promise.all([text(program.stdout), text(program.stderr), program.ended]);
  expect(rest).toEqual(["", { exitCode: 0, signal: null }]);
  await expect.poll(() => groupOf(Number(left))).toBe(null);
});

test("a process waits for its programs, but not for the idle spawner", async () => {
  const script = `
    const { startBySpawner } = await import(${JSON.stringify(new URL("spawner.ts", import.meta.url).href)});
    for (const isPlain of [false, true]) {
      const program = await startBySpawner({ command: "/bin/echo", args: ["done"], cwd: "/", env: {}, shell: false, isPlain });
      program.stderr.resume();
      program.stdout.pipe(process.stdout);
      await program.ended;
    }`;
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", script], { timeout: 100_000 });
  expect(stdout).toBe("done\n".repeat(2));
});

test("the spawner exits soon after a lone program, and stays for programs that follow each other", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  vi.resetModules();
  const fresh = await import("./spawner.ts");
  const runAndWait = async () => {
    const program = await fresh.startBySpawner({ command: "echo $PPID", args: [], cwd: "/", env: {}, shell: true });
    const [parent] = await Promise.all([text(program.stdout), text(program.stderr), program.ended]);
    await nextTurn();
    vi.advanceTimersByTime(60_000);
    return Number(parent);
  };
  const [first, second, third] = [await runAndWait(), await runAndWait(), await runAndWait()];
  expect(second).not.toBe(first);
  expect(third).toBe(second);
});
