import { randomUUID } from "node:crypto";
import { constants } from "node:os";
import { Readable, Writable } from "node:stream";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import { shellQuoted } from "../../../../packages/text-files/shell-words.ts";
import { type Command, type ExitStatus, ProcessGroup, type RunningProcess, signalGroup } from "../../process/process-group.ts";

/** Maximum number of shells. Starting one is a fork of this process. */
const MAX_SHELLS = 4;
/** Maximum length of a script. Some shells read it byte by byte. */
const MAX_SCRIPT_LENGTH = 32 * 1024;
/** First byte of the output of a script whose program starts. */
const STARTED = "+";
/** Number of characters of the status that follows the mark at the end of each output. */
const STATUS_LENGTH = 3;
/** Signals by the status that a shell has for them. That of SIGHUP counts as an exit code, because git has it for a wrong argument. */
const SIGNALS = new Map(
  Object.entries(constants.signals).flatMap(([name, number]) => (name === "SIGHUP" ? [] : [[128 + number, name as NodeJS.Signals]])),
);

const idle: ProcessGroup[] = [];
let shells = 0;

/**
 * Starts a program with `plainInput` in a shell that runs one after another. That costs a fraction of a fork of Node.js and its new pipes.
 * The caller reads both outputs to their end.
 *
 * @returns null if the program has not started, for example because all shells are busy or it does not exist
 */
export async function startInShell(command: Command): Promise<RunningProcess | null> {
  // The program cannot know it, so its output cannot contain it.
  const mark = randomUUID();
  const script = scriptOf(command, mark);
  const shell = script === null ? undefined : (idle.pop() ?? (await openShell()));
  if (shell === undefined) return null;
  shell.keepAlive(true);
  shell.stdin.write(script);
  const [stdout, stderr] = [readUntil(shell.stdout, mark), readUntil(shell.stderr, mark)];
  let [isRunning, isStopped] = [true, false];
  const ended = Promise.all([stdout.status, stderr.status]).then(async (statuses) => {
    isRunning = false;
    if (isStopped || statuses.includes(null)) await shell.kill();
    else {
      shell.keepAlive(false);
      idle.push(shell);
    }
    return exitStatus(statuses[0]);
  });
  const stop = async (signal: NodeJS.Signals, graceMs: number) => {
    // The shell may have the next program by now.
    if (!isRunning) return void (await ended);
    isStopped = true;
    signalGroup(shell.pid, signal);
    if ((await waitAtMost(ended, graceMs)) !== undefined) return;
    await shell.kill();
    // Nobody may be reading, and a process that has left the group can keep the pipes open.
    for (const pipe of [shell.stdout, shell.stderr]) pipe.destroy();
    await ended;
  };
  await new Promise((resolve) => stdout.output.once("readable", resolve));
  if (stdout.output.read(STARTED.length) === null) {
    stderr.output.resume();
    return ended.then(() => null);
  }
  return {
    pid: shell.pid,
    stdin: new Writable({ write: (_chunk, _encoding, done) => done() }),
    stdout: stdout.output,
    stderr: stderr.output,
    ended,
    end: (graceMs) => stop("SIGTERM", graceMs),
    kill: () => stop("SIGKILL", 0),
  };
}

/** Returns undefined if there are enough, or the machine has no shell. */
async function openShell(): Promise<ProcessGroup | undefined> {
  if (shells === MAX_SHELLS) return undefined;
  shells++;
  const shell = await ProcessGroup.start({ command: "/bin/sh", args: [], cwd: "/", env: {}, shell: false }).catch(() => undefined);
  // The shell outlasts the signal, so that its program can clean up. Its own messages are dropped: bash quotes the variables of a killed one.
  shell?.stdin.write("trap : TERM; exec 3>&2 2>/dev/null\n");
  shell?.stdout.once("close", () => idle.includes(shell) && idle.splice(idle.indexOf(shell), 1));
  void Promise.resolve(shell?.ended).then(() => shells--);
  return shell;
}

/** Returns a script that runs a program, and ends both outputs with a mark and its status; null if a shell cannot run it. Pure. */
function scriptOf({ command, args, cwd, env, plainInput }: Command, mark: string): string | null {
  if (plainInput === undefined) return null;
  const words = (list: readonly string[]) => list.map(shellQuoted).join(" ");
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  const input = plainInput.replace(/[^\w\n ./]/g, (byte) => `\\${byte.charCodeAt(0).toString(8).padStart(3, "0")}`);
  const prepare = `cd -P ${words([cwd])} && export ${words(variables)} && command -v ${words([command])}`;
  const run = `({ ${prepare}; } >/dev/null && printf ${STARTED} && exec ${words([command, ...args])} 2>&3 3>&-)`;
  const fed = input === "" ? `${run} </dev/null` : `printf '${input}' | ${run}`;
  const finish = `printf ${mark}%${STATUS_LENGTH}d $code`;
  // What a filter has left in the group would share the pipes with the next program.
  const script = `${fed}; code=$?; kill -TERM -$$; ${finish}; ${finish} >&3\n`;
  return script.length > MAX_SCRIPT_LENGTH || script.includes("\0") ? null : script;
}

/** Passes on a pipe up to a mark. `status` is the number after it; null if the shell has exited. */
function readUntil(pipe: Readable, mark: string): { output: Readable; status: Promise<number | null> } {
  const { promise: status, resolve } = Promise.withResolvers<number | null>();
  let [held, isDone]: [Buffer, boolean] = [Buffer.alloc(0), false];
  const resume = () => void (isDone || pipe.resume());
  const output = new Readable({ read: resume }).once("close", resume);
  const finish = (number: number | null = null) => {
    isDone = true;
    // The pipe keeps flowing, so what a process writes while the shell is idle is dropped.
    pipe.off("data", add).off("close", cut).resume();
    output.push(null);
    resolve(number);
  };
  const cut = () => finish();
  const add = (chunk: Buffer) => {
    const bytes = held.length === 0 ? chunk : Buffer.concat([held, chunk]);
    const found = bytes.indexOf(mark);
    const end = found >= 0 ? found : startOfPart(bytes, mark);
    if (end > 0 && !output.destroyed && !output.push(bytes.subarray(0, end))) pipe.pause();
    held = bytes.subarray(end);
    if (held.length >= mark.length + STATUS_LENGTH) finish(Number(held.toString("latin1", mark.length, mark.length + STATUS_LENGTH)));
  };
  if (pipe.destroyed) finish();
  else pipe.on("data", add).on("close", cut);
  return { output, status };
}

/** Returns the position from which some bytes equal the start of a mark; else their length. Pure. */
function startOfPart(bytes: Buffer, mark: string): number {
  let start = Math.max(0, bytes.length - mark.length);
  while (!mark.startsWith(bytes.toString("latin1", start))) start++;
  return start;
}

function exitStatus(status: number | null): ExitStatus {
  const signal = status === null ? "SIGKILL" : (SIGNALS.get(status) ?? null);
  return { exitCode: signal === null ? status : null, signal };
}
