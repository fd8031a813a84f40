import { once } from "node:events";
import { readdir, writeFile } from "node:fs/promises";
import { constants, getPriority } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { eventually } from "../../../../scripts/test/eventually.ts";
import type { SandboxLimits } from "../../process/isolation.ts";
import { type TestSandbox, testIsolation, testSandbox } from "../testing/test-sandbox.ts";
import { readTree } from "./process-tree.ts";

const MIB = 1024 ** 2;
/** Every disk is below this reserve, so no test has to fill one. */
const WHOLE_DISK = 2 ** 50;
const limited = (limits: Partial<SandboxLimits>) => testSandbox({ isolation: { limits: { ...testIsolation().limits, ...limits } } });
/** Returns a command that keeps some memory. */
const holding = (mib: number) => `${process.execPath} -e 'globalThis.kept = Buffer.alloc(${mib * MIB}, 1); setTimeout(() => {}, 60000)'`;
const firstEvent = ({ events }: TestSandbox) => eventually(() => events[0] ?? expect.fail("There is no event yet."));

const COMMAND = "bwrap --unshare-all --ro-bind / / --proc /proc --dev /dev --bind {workspace} {workspace} {node} {runner}";

test.each([testIsolation().launcher, { kind: "command", words: COMMAND.split(" ") } as const])(
  "with $kind, detached processes count, and other programs continue",
  async (launcher) => {
    const box = await testSandbox({ isolation: { launcher, limits: { ...testIsolation().limits, processes: 60 } } });
    const innocent = await box.start("cat");
    // Each has left the process group before the shell exits, which kills that group.
    await box.run("for i in $(seq 70); do env -i setsid sh -c 'sleep 600 >/dev/null 2>&1 &'; done");
    expect(await firstEvent(box)).toMatchObject({ resource: "processes", limit: 60, killed: "program", setting: "SANDBOX_PROCESSES" });
    innocent.stdin.write("alive");
    expect(String(await once(innocent.stdout, "data"))).toBe("alive");
  },
);

test("programs give way to the gateway, and the kernel bounds those of a user other than root", async () => {
  const { run } = await limited({ processes: 60 });
  const { stdout } = await run("nice; cat /proc/self/oom_score_adj; awk '/Max processes/ { print $4 }' /proc/self/limits");
  const threads = process.getuid?.() === 0 ? expect.any(String) : "572";
  expect(stdout.trim().split("\n")).toEqual([String(Math.min(19, getPriority() + 10)), "1000", threads]);
});

test("the program that exceeds the memory is killed, and its shell continues", async () => {
  const box = await limited({ memory: 128 * MIB });
  expect((await box.run(`${holding(160)}; echo $?`)).stdout).toBe("137\n");
  expect(box.events).toMatchObject([
    { resource: "memory", killed: "program", program: "node", message: expect.stringContaining("128 MiB") },
  ]);
});

test("pages that forks share count once", async () => {
  const box = await limited({ memory: 128 * MIB });
  await writeFile(join(box.workspace, "forks.pl"), '$| = 1; $x = "x"; $x x= 40e6; fork for 1..3; print "."; sleep 60');
  const forks = await box.start("perl forks.pl");
  await once(forks.stdout, "data");
  // The watcher has measured the forks by the time that it kills this one.
  expect((await box.run(`${holding(160)}; echo $?`)).stdout).toBe("137\n");
  expect(box.events).toMatchObject([{ resource: "memory", program: expect.not.stringContaining("perl") }]);
  expect((await box.sandbox.processes()).length).toBeGreaterThanOrEqual(8);
});

test("programs see their limit, and cannot use the kernel's keyring", async () => {
  const { run } = await limited({ memory: 128 * MIB });
  const keyctl = `perl -e 'syscall(${process.arch === "arm64" ? 219 : 250}, -1); print $! + 0'`;
  const { stdout } = await run(`${process.execPath} -p 'process.constrainedMemory()'; echo $GOMEMLIMIT; ${keyctl}`);
  expect(stdout.split("\n").map(Number)).toEqual([128 * MIB, 96 * MIB, constants.errno.ENOSYS]);
});

test("files in /tmp and /dev/shm count as memory, and end with the sandbox", async () => {
  const box = await limited({ memory: 128 * MIB });
  await (await box.start("head -c 70M /dev/zero >/tmp/a; head -c 70M /dev/zero >/dev/shm/a; sleep 60")).ended;
  expect(box.events).toMatchObject([{ resource: "memory", killed: "sandbox" }]);
  expect((await box.run("ls /tmp/a /dev/shm/a")).stdout).toBe("");
});

test("the whole sandbox is killed if killing the offender does not help", async () => {
  const box = await limited({ processes: 40 });
  await (await box.start("for i in $(seq 9); do sh -c 'for i in $(seq 40); do sleep 60 & done; wait'; done")).ended;
  expect(box.events.map((event) => "killed" in event && event.killed)).toEqual(["program", "program", "program", "sandbox"]);
});

test("below the reserve a writer is killed, also of a deleted file, while another session writes a little, reads and deletes", async () => {
  const [greedy, other] = await Promise.all([limited({ diskReserve: WHOLE_DISK }), limited({ diskReserve: WHOLE_DISK })]);
  await other.start("while echo line >>log; do sleep 0.1; done");
  const writer = await greedy.start("exec 3>big; rm big; for i in $(seq 100); do head -c 3M /dev/zero >&3; sleep 0.05; done; sleep 60");
  expect(await writer.ended).toMatchObject({ signal: "SIGKILL" });
  expect(greedy.events).toMatchObject([{ resource: "disk", killed: "program", setting: "SANDBOX_DISK_RESERVE" }]);
  expect((await other.run("head -n 1 log; rm log")).stdout).toBe("line\n");
  expect(other.events).toEqual([]);
});

test("below the reserve, space that is allocated without writing is found in the files", async () => {
  const box = await limited({ diskReserve: WHOLE_DISK });
  const writer = await box.start("for i in $(seq 100); do fallocate -l 3M $i; sleep 0.05; done; sleep 60");
  await writer.ended;
  expect(box.events.at(-1)).toMatchObject({ resource: "disk" });
  expect((await readdir(box.workspace)).length).toBeLessThan(100);
});

test("the tree is the same without the kernel's lists of children", async () => {
  await (await limited({})).start("sleep 60");
  const ids = async (listsChildren: boolean) => (await readTree(process.pid, 1_000, listsChildren)).map(({ pid }) => pid).sort();
  await eventually(async () => expect(await ids(false)).toEqual(await ids(true)));
  expect((await ids(false)).length).toBeGreaterThanOrEqual(5);
});
