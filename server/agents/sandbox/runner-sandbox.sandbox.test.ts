import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer, text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startedWith } from "../process/testing/processes.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import type { RunnerSandbox } from "./runner-sandbox.ts";
import type { OpenSandbox, SandboxPart } from "./sandbox-part.ts";
import { type TestSandbox, testIsolation, testSandbox } from "./testing/test-sandbox.ts";

const MEBIBYTE = 2 ** 20;

const ACP_ENTRY = { runtime: "acp", command: "sh" } as const;
const CONTAINER = "bwrap --unshare-all --ro-bind / / --proc /proc --dev /dev --bind {workspace} {workspace}";
const LAUNCHERS = [testIsolation().launcher, { kind: "command", words: `${CONTAINER} {node} {runner}`.split(" ") } as const];

function startStreaming({ sandbox, workspace }: TestSandbox, script: string, command = "/bin/sh") {
  return sandbox.start({ command, args: ["-c", script], cwd: workspace, env: {}, shell: false, isStreaming: true });
}

/** Returns a part that records its calls. */
function recorder(open: (sandbox: OpenSandbox) => Promise<unknown> = async () => undefined): SandboxPart & { calls: string[] } {
  const calls: string[] = [];
  return {
    calls,
    open: async (sandbox) => void (await Promise.all([calls.push("open"), open(sandbox)])),
    adapt: (command) => ({ ...command, env: { ...command.env, ADAPTED: "yes" } }),
    close: async () => void calls.push("close"),
  };
}

test("a program has its pipes, its exit status and the error of its start", async () => {
  const { sandbox, workspace, run, start } = await testSandbox({ parts: [] });
  expect(await run("echo out; echo err >&2; exit 3")).toEqual({ stdout: "out\n", stderr: "err\n", exitCode: 3, signal: null });
  expect(await run("kill -TERM $$")).toMatchObject({ exitCode: null, signal: "SIGTERM" });

  const cat = await start("cat");
  const bytes = Buffer.alloc(12 * MEBIBYTE, "0123456789");
  cat.stdin.end(bytes);
  expect((await buffer(cat.stdout)).equals(bytes)).toBe(true);

  await writeFile(join(workspace, "text"), "");
  const failure = (command: string, cwd = workspace) => sandbox.start({ command, args: [], cwd, env: {}, shell: false });
  await expect(failure("missing")).rejects.toMatchObject({ code: "ENOENT" });
  await expect(failure("./text")).rejects.toMatchObject({ code: "EACCES" });
  await expect(failure("/bin/sh", join(workspace, "text"))).rejects.toMatchObject({ code: "ENOTDIR" });
  await expect(failure("a\0b")).rejects.toMatchObject({ code: "EINVAL" });
});

test.each(LAUNCHERS)("with $kind, the output of one streaming program bypasses the runner, and arrives whole", async (launcher) => {
  const box = await testSandbox({ entry: ACP_ENTRY, parts: [], isolation: { launcher } });
  await expect(startStreaming(box, "", "missing")).rejects.toMatchObject({ code: "ENOENT" });
  expect((await box.run("kill -TERM -1; find /dev/shm -type s")).stdout).toBe("");
  expect(await box.sandbox.processes()).toEqual([]);
  const first = await startStreaming(box, "read line; kill -STOP $PPID; head -c 3000000 /dev/zero; exec >&-; read line");
  expect(await text((await startStreaming(box, "echo second")).stdout)).toBe("second\n");
  first.stdin.write("\n");
  expect(await buffer(first.stdout)).toHaveLength(3_000_000);
});

test("without a bypass, the output of a streaming program passes the runner", async () => {
  const launcher = { kind: "command", words: `${CONTAINER} --remount-ro /dev {node} {runner}`.split(" ") } as const;
  const box = await testSandbox({ entry: ACP_ENTRY, parts: [], isolation: { launcher } });
  expect(await text((await startStreaming(box, "echo out")).stdout)).toBe("out\n");
});

test("only the workspace, the home and temporary folders of limited size are writable", async () => {
  const { run } = await testSandbox({ parts: [], isolation: { limits: { processes: 100, memory: MEBIBYTE, diskReserve: 0 } } });
  const tried = await run(
    'for f in . "$HOME" "$TMPDIR" /dev/shm / /dev /etc /usr; do touch "$f/new" 2>/dev/null && printf y || printf n; done',
  );
  expect(tried.stdout).toBe("yyyynnnn");
  expect((await run("for f in /tmp /dev/shm; do head -c 2000000 /dev/zero > $f/large || printf full; done")).stdout).toBe("fullfull");
  expect((await run("find /proc/sys/kernel/core_pattern /proc/sys/vm /proc/sys/fs/binfmt_misc -writable")).stdout).toBe("");
  expect((await run("id -u; grep CapBnd /proc/self/status")).stdout).toMatch(/^1000\nCapBnd:\s+0+\n$/);
});

test("output that nobody reads blocks no other program, and closing it ends the writer", async () => {
  const { run, start } = await testSandbox({ parts: [] });
  const flood = await start("exec head -c 50000000 /dev/zero");
  await once(flood.stdout, "readable");
  expect((await run("head -c 3000000 /dev/zero")).stdout).toHaveLength(3_000_000);
  expect(flood.stdout.readableLength).toBeLessThan(MEBIBYTE);
  flood.stdout.destroy();
  expect((await flood.ended).exitCode).not.toBe(0);
});

test("processes are listed and signalled, and none outlives the sandbox", async () => {
  const { sandbox, run, start } = await testSandbox({ parts: [] });
  const seconds = `1000.${process.pid}`;
  const stubborn = await start("trap '' TERM; echo; read line");
  await once(stubborn.stdout, "data");
  const detach = `setsid sh -c 'touch $$; exec sleep ${seconds}' >/dev/null 2>&1 & until test -e $!; do :; done; echo $!`;
  const id = Number((await run(detach, { IS_COMMAND: "1" })).stdout);
  expect(await sandbox.processes("IS_COMMAND")).toEqual([{ id, ancestors: [1], isOrphan: true }]);
  await sandbox.signal([id], "SIGTERM");
  expect(await sandbox.processes()).toMatchObject([{ id: stubborn.pid, isOrphan: false }]);
  await stubborn.end(1);
  expect(await stubborn.ended).toEqual({ exitCode: null, signal: "SIGKILL" });

  await run(detach);
  await expect.poll(() => startedWith(seconds)).toHaveLength(1);
  await sandbox.close();
  expect(startedWith(seconds)).toEqual([]);
});

test("a sandbox whose runner was killed ends its programs, and opens again", async () => {
  const part = recorder();
  const { sandbox, run, start, warnings } = await testSandbox({ parts: [part] });
  expect((await run("kill -TERM $PPID; kill -USR1 $PPID; echo $ADAPTED")).stdout).toBe("yes\n");
  const waiting = await start("echo before; read line; kill -KILL $PPID; sleep 1000");
  await once(waiting.stdout, "readable");
  waiting.stdin.write("\n");
  expect(await waiting.ended).toEqual({ exitCode: null, signal: "SIGKILL" });
  expect(await text(waiting.stdout)).toBe("before\n");
  expect(await sandbox.processes()).toEqual([]);
  expect((await run("echo again")).stdout).toBe("again\n");
  await sandbox.close();
  expect(part.calls).toEqual(["open", "close", "open", "close"]);
  expect(warnings).toEqual([expect.stringContaining("sandbox ended unexpectedly")]);
});

test("two sandboxes listen on the same port, and pass connections out", async () => {
  const script = `node -e 'Promise.all([1, 2, 3].map(async () => (await fetch("http://127.0.0.1:4000")).text())).then((all) => console.log(all.map((one) => one.slice(-5) + one.length).join()))'`;
  const answers = ["alpha", "gamma"].map(async (name) => {
    const server = createServer((_, response) => response.setHeader("connection", "close").end(name.repeat(200_000)));
    const { run } = await testSandbox({ parts: [recorder((open) => open.listen(4000, (socket) => server.emit("connection", socket)))] });
    expect((await run(script)).stdout.trim().split(",")).toEqual(Array(3).fill(`${name}1000000`));
  });
  await Promise.all(answers);
});

test.each(LAUNCHERS)("with $kind, a program's port is found beside the listeners and connections of the runner", async (launcher) => {
  const parts = [recorder((open) => open.listen(4000, () => undefined))];
  const { sandbox, start } = await testSandbox({ parts, isolation: { launcher } });
  const { ports } = sandbox as RunnerSandbox;
  const program = await start(
    `node -e 'net.connect(4000, "127.0.0.1", console.log); process.stdin.once("data", () => net.createServer().listen(5000, console.log))'`,
  );
  await once(program.stdout, "data");
  expect(await ports.list()).toEqual([]);
  program.stdin.write("\n");
  await once(program.stdout, "data");
  expect(await ports.list()).toEqual([5000]);
});

test("a sandbox that cannot be opened runs nothing, and only the log has the cause", async () => {
  const launcher = { kind: "command", words: ["sh", "-c", "echo no room in {workspace} >&2; exit 1"] } as const;
  const { run, workspace, warnings } = await testSandbox({ parts: [], isolation: { launcher } });
  await expect(run("true")).rejects.toMatchObject({ isSafe: true, message: expect.not.stringContaining(workspace) });
  expect(warnings).toEqual([expect.stringContaining(`no room in ${workspace}`)]);

  const missing = await testSandbox({ parts: [], isolation: { launcher: { kind: "bubblewrap", program: "/missing" } } });
  await expect(missing.run("true")).rejects.toBeInstanceOf(AgentError);

  const error = new AgentError({ code: "AGENT_UNAVAILABLE", message: "No proxy." });
  const part = recorder(() => Promise.reject(error));
  const failing = await testSandbox({ parts: [part] });
  await expect(failing.run("true")).rejects.toBe(error);
  await failing.sandbox.close();
  expect(part.calls).toEqual(["open", "close"]);
});

test("closing a sandbox cancels its opening", async () => {
  const { sandbox, run, warnings } = await testSandbox({ parts: [] });
  const cancelled = expect(run("true")).rejects.toThrow("sandbox has ended");
  await sandbox.close();
  await cancelled;
  expect(warnings).toEqual([]);
});

test("programs cannot open the runner's pipes, and input that is under way does not survive the sandbox", async () => {
  const { sandbox, run, start } = await testSandbox({ parts: [] });
  expect((await run("for pid in 1 $PPID; do (echo > /proc/$pid/fd/1) 2>/dev/null || printf denied; done")).stdout).toBe("denieddenied");
  const deaf = await start("sleep 1000");
  deaf.stdin.write(Buffer.alloc(20 * MEBIBYTE));
  expect((await run("echo others")).stdout).toBe("others\n");
  await Promise.all([sandbox.close(), once(deaf.stdin, "close"), deaf.ended]);
});

test("an operator's command receives the mounts, and its container ends although the runner does not obey", async () => {
  const readable = await temporaryFolder();
  await mkdir(join(readable, "data"));
  await Promise.all(["tool", "data/key"].map((name) => writeFile(join(readable, name), name)));
  // Like a container engine, it does not start the runner as its descendant.
  const engine = `for one; do case $one in *:ro) set -- "$@" --ro-bind;; *) set -- "$@" --bind;; esac; rest=\${one#*:}
    set -- "$@" "\${one%%:*}" "\${rest%:*}"; shift; done
    setsid --fork bwrap --unshare-all --ro-bind / / --proc /proc --dev /dev --tmpfs ${tmpdir()} --ro-bind {node} {node} "$@" {node} {runner} |
    cat`;
  const launcher = { kind: "command", words: ["sh", "-c", engine, "engine", "{source}:{target}:{mode}"] } as const;
  const { sandbox, run, start } = await testSandbox({
    parts: [],
    isolation: { launcher, read: [readable], hidden: [join(readable, "data")] },
  });
  const tried = await run(
    `touch new $HOME/new && cat ${readable}/tool ${readable}/data/key; touch ${readable}/new || echo " is read-only"`,
  );
  expect(tried.stdout).toBe("tool is read-only\n");

  const seconds = `1001.${process.pid}`;
  (await start(`read line; kill -STOP $PPID; exec sleep ${seconds}`)).stdin.end("\n");
  await expect.poll(() => startedWith(seconds)).toHaveLength(1);
  await sandbox.close();
  await expect.poll(() => startedWith(seconds)).toEqual([]);
});
