import { isUtf8 } from "node:buffer";
import { PassThrough, type Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import type { Command, RunningProcess } from "../../agents/process/process-group.ts";
import type { Sandbox } from "../../agents/process/sandbox.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import { startBySpawner } from "../../agents/sandbox/runner/spawner.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { NO_HOOKS_KEY, needsHooksOff, runsConfiguredHooks } from "./configured-hooks.ts";

/** Git cannot do its work. The message is safe for clients. */
export class GitError extends Error {
  override readonly name = "GitError";
}

/** Handler for errors: returns a `GitError`. @throws any other error */
export function returnGitError(error: unknown): GitError {
  if (error instanceof GitError) return error;
  throw error;
}

type Variables = Readonly<Record<string, string>>;

export interface GitCall {
  /** Variables in addition to those of the `Git`. */
  readonly environment?: Variables | undefined;
  /** Standard input; empty by default. If a stream fails, git is stopped and the call fails with that error. */
  readonly input?: string | Uint8Array | AsyncIterable<Uint8Array> | undefined;
  /** Stops git. The call then fails with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Receives each line of standard error. Lines for which it returns true are not part of `lines`. */
  readonly onLine?: ((line: string) => boolean) | undefined;
}

/** Exit status of git. */
export interface GitExit {
  readonly exitCode: number;
  /** The last lines of standard error. */
  readonly lines: readonly string[];
}

/** Settings of the machine do not count, because filters, hooks and helpers that they name would run for files of the repository. */
const ISOLATED = {
  GIT_CONFIG_NOSYSTEM: "1",
  GIT_CONFIG_GLOBAL: "/dev/null",
  GIT_ATTR_NOSYSTEM: "1",
  GIT_ALLOW_PROTOCOL: "http",
  GIT_ASKPASS: "true",
  GIT_TERMINAL_PROMPT: "0",
  GIT_OPTIONAL_LOCKS: "0",
  GIT_NO_REPLACE_OBJECTS: "1",
  // The gateway reads HEAD and branches from their files.
  GIT_DEFAULT_REF_FORMAT: "files",
  LC_ALL: "C",
};
/** Settings under which git runs neither the hooks nor the file system monitor of a repository. For `configVariables`. */
export const NO_HOOKS = [
  ["core.hooksPath", "/dev/null"],
  [NO_HOOKS_KEY, "true"],
  ["core.fsmonitor", "false"],
] as const;
/** Variables that name the gateway in a reflog. */
export const REFLOG_COMMITTER = { GIT_COMMITTER_NAME: "Diminuendo", GIT_COMMITTER_EMAIL: "diminuendo@localhost" };
const GRACE_MS = 1000;
/** Maximum number of lines that are returned. A server can send any number of them. */
const MAX_LINES = 200;
/** Maximum length of a line, in UTF-16 code units. The rest is dropped. */
const MAX_LINE_LENGTH = 8192;
/** Maximum size of the output that is held in memory. */
const MAX_OUTPUT_BYTES = 256 * 1024 * 1024;
/** Commands that reach no server and start no daemon, and whose filters and hooks do not get their standard output. */
const PLAIN = new Set([
  ...["cat-file", "check-attr", "check-ignore", "config", "diff-files", "diff-index", "diff-tree", "for-each-ref", "hash-object", "init"],
  ...["ls-files", "ls-tree", "merge-base", "pack-objects", "read-tree", "rev-list", "rev-parse", "show-ref", "status", "symbolic-ref"],
  ...["update-index", "update-ref", "write-tree"],
]);

/** Starts git outside of any sandbox. */
export const OUTSIDE: Pick<Sandbox, "start"> = { start: startBySpawner };

/**
 * Runs git in one folder. All methods throw a `GitError` if it cannot be started or is killed.
 *
 * Without isolation, git in a sandbox has the gateway's rights: never let it read the configuration of a workspace's repository then,
 * which can name programs.
 */
export class Git {
  readonly #sandbox: Pick<Sandbox, "start">;
  readonly #cwd: string;
  readonly #environment: Variables;

  /** @param sandbox one of `GitSandboxes`. The output of git in it is untrusted */
  constructor(sandbox: Pick<Sandbox, "start">, cwd: string, environment: Variables = {}) {
    this.#sandbox = sandbox;
    this.#cwd = cwd;
    this.#environment = environment;
  }

  /** Returns git outside of any sandbox, for repositories that no session can write: mirrors, stores and the folders of users. */
  static outside(cwd: string, environment: Variables = {}): Git {
    return new Git(OUTSIDE, cwd, environment);
  }

  /** Its folder and variables, as a key. */
  get identity(): string {
    return JSON.stringify([this.#cwd, this.#environment]);
  }

  /** Returns the same git with further variables. */
  with(environment: Variables): Git {
    return new Git(this.#sandbox, this.#cwd, { ...this.#environment, ...environment });
  }

  /** Returns the same git in another folder. */
  in(cwd: string): Git {
    return new Git(this.#sandbox, cwd, this.#environment);
  }

  /** Runs a command, and returns its output with any exit code. */
  async run(args: readonly string[], call: GitCall = {}): Promise<GitExit & { readonly output: Buffer }> {
    const pieces: Buffer[] = [];
    let bytes = 0;
    const exit = await this.read(args, call, async (output) => {
      for await (const piece of output as AsyncIterable<Buffer>) {
        bytes += piece.length;
        if (bytes > MAX_OUTPUT_BYTES) throw new GitError("The output of git is too large.");
        pieces.push(piece);
      }
    });
    return { ...exit, output: Buffer.concat(pieces) };
  }

  /** Returns the output of a command. @throws GitError unless it succeeds */
  async bytes(args: readonly string[], call: GitCall = {}): Promise<Buffer> {
    const { output, ...exit } = await this.run(args, call);
    expectSuccess(exit);
    return output;
  }

  /** Like `bytes`, as text without the last line feed. */
  async text(args: readonly string[], call: GitCall = {}): Promise<string> {
    return (await this.bytes(args, call)).toString().replace(/\n$/, "");
  }

  /** Like `bytes`, as the records of a command with `-z`. */
  async records(args: readonly string[], call: GitCall = {}): Promise<string[]> {
    return splitRecords(await this.bytes(args, call));
  }

  /** Runs a command, and passes its output to a function that reads all of it. If that fails, git is stopped. */
  async read(args: readonly string[], call: GitCall, consume: (output: Readable) => Promise<unknown>): Promise<GitExit> {
    const { input = "", signal, onLine } = call;
    signal?.throwIfAborted();
    const env = { ...minimalEnvironment(process.env), ...ISOLATED, ...this.#environment, ...call.environment };
    const { name, options } = commandOf(args);
    if (needsHooksOff(name, options, env) && (await runsConfiguredHooks())) Object.assign(env, await this.#hooksOff(options, env, call));
    const git = await this.#start({ command: "git", args, cwd: this.#cwd, env, shell: false, isPlain: PLAIN.has(name) });
    // Node discards the output of a process that exits before anybody reads it.
    const output = new PassThrough();
    pipeline(git.stdout, output).catch(() => undefined);
    const failures: unknown[] = [];
    const fail = (error: unknown) => {
      failures.push(error);
      output.resume();
      void git.end(GRACE_MS);
    };
    const abort = () => fail(signal?.reason);
    // In a cluster, the start may have waited for the guard.
    if (signal?.aborted) abort();
    else signal?.addEventListener("abort", abort);
    const [{ exitCode }, lines] = await Promise.all([
      git.ended,
      lastLines(git.stderr, onLine),
      consume(output).catch(fail),
      write(input, git, fail),
    ]);
    signal?.removeEventListener("abort", abort);
    // The output breaks off if the sandbox ends.
    const [failure] = failures.filter((error) => exitCode !== null || !isBrokenStream(error));
    if (failure !== undefined) throw failure;
    if (exitCode === null) throw new GitError("Git was stopped, for example by a limit of the session's sandbox.");
    return { exitCode, lines };
  }

  /** Returns the variables that turn off the hooks in the configuration of a command. Git in a submodule inherits them. */
  async #hooksOff(options: readonly string[], env: Readonly<NodeJS.ProcessEnv>, { environment, signal }: GitCall): Promise<Variables> {
    const listing = [...options, "config", "-z", "--name-only", "--get-regexp", "^hook\\."];
    const { output, ...exit } = await this.run(listing, { environment, signal });
    if (exit.exitCode !== 1) expectSuccess(exit);
    // Such a name cannot be passed to git, so its hook would stay on.
    if (!isUtf8(output)) throw new GitError("The name of a hook in git's configuration is not UTF-8.");
    const keys = new Set(splitRecords(output).filter((key) => key.endsWith(".event")));
    const settings = [...keys].map((key) => [key, ""]);
    return configVariables(settings, Number(env["GIT_CONFIG_COUNT"] ?? 0));
  }

  async #start(command: Command): Promise<RunningProcess> {
    try {
      return await this.#sandbox.start(command);
    } catch (error) {
      if (error instanceof AgentError) throw new GitError(safeMessage(error.message));
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
      throw new GitError(
        "Git is not installed on the gateway's machine. Install it, also in the image of a sandbox that has one, and try again.",
      );
    }
  }
}

/** @throws GitError with the reason that git has given, unless it has succeeded */
export function expectSuccess({ exitCode, lines }: GitExit, summary = "Git has failed."): void {
  if (exitCode !== 0) throw new GitError(gitFailure(summary, lines));
}

/** Returns why git has failed, in its own words. */
export function gitFailure(summary: string, lines: readonly string[]): string {
  const reasons = lines.filter((line) => /^(fatal|error|remote): /.test(line)).map((line) => line.replace(/^\w+: /, ""));
  // Without its path, git's message about a lock would say nothing.
  const lock = /Unable to create '[^']*\/([^/']+\.lock)': File exists\./;
  const advice = "The repository has the lock file $1. If no git command is running, delete that.";
  return safeMessage(`${summary} ${reasons.join(" ").replace(lock, advice)}`);
}

/** Returns settings of git as environment variables, which take precedence over all files. @param earlier number of settings to keep */
export function configVariables(settings: readonly (readonly string[])[], earlier = 0): Record<string, string> {
  const pairs = settings.flatMap(([key = "", value = ""], index) => [
    [`GIT_CONFIG_KEY_${earlier + index}`, key],
    [`GIT_CONFIG_VALUE_${earlier + index}`, value],
  ]);
  return { GIT_CONFIG_COUNT: String(earlier + settings.length), ...Object.fromEntries(pairs) };
}

/** Returns the name of the command among the arguments of git, and the options before it. Pure. */
function commandOf(args: readonly string[]): { name: string; options: string[] } {
  const position = args.findIndex((arg, index) => !arg.startsWith("-") && !/^-[cC]$/.test(args[index - 1] ?? ""));
  return { name: args[position] ?? "", options: args.slice(0, Math.max(position, 0)) };
}

/** Writes the input of git. Git may exit without reading all of it, and its exit code then counts. */
async function write(input: NonNullable<GitCall["input"]>, { stdin }: RunningProcess, fail: (error: unknown) => void): Promise<void> {
  if (typeof input === "string" || input instanceof Uint8Array) return void stdin.end(input);
  async function* watched(pieces: AsyncIterable<Uint8Array>) {
    try {
      for await (const piece of pieces) yield piece;
    } catch (error) {
      if (!stdin.destroyed) fail(error);
    }
  }
  await pipeline(watched(input), stdin).catch(() => undefined);
}

function isBrokenStream(error: unknown): boolean {
  return /^ERR_(STREAM|HTTP2)_/.test(String((error as NodeJS.ErrnoException | undefined)?.code));
}

/** Returns the last lines that are not empty. Those of progress end with a carriage return. */
async function lastLines(output: Readable, onLine: GitCall["onLine"]): Promise<string[]> {
  const kept: string[] = [];
  const add = (line: string) => {
    if (line !== "" && !onLine?.(line)) kept.push(line);
    if (kept.length > MAX_LINES) kept.shift();
  };
  let begun = "";
  try {
    for await (const text of output.setEncoding("utf8")) {
      const lines = `${begun}${text}`.split(/[\r\n]/).map((line) => line.slice(0, MAX_LINE_LENGTH));
      begun = lines.pop() ?? "";
      for (const line of lines) add(line);
    }
  } catch (error) {
    if (!isBrokenStream(error)) throw error;
  }
  add(begun);
  return kept;
}

/** Splits bytes at a separator. A separator at the end starts no further part. Pure. */
export function splitBytes(bytes: Buffer, separator: "\0" | "\n"): Buffer[] {
  const parts: Buffer[] = [];
  const byte = separator.charCodeAt(0);
  for (let start = 0; start < bytes.length;) {
    const found = bytes.indexOf(byte, start);
    const end = found === -1 ? bytes.length : found;
    parts.push(bytes.subarray(start, end));
    start = end + 1;
  }
  return parts;
}

/** Splits the output of a command with `-z`. Pure. */
export function splitRecords(output: Buffer): string[] {
  return output.toString().split("\0").slice(0, -1);
}

/** Joins records as input for a command with `-z`. Pure. */
export function joinRecords(records: readonly Buffer[]): Buffer {
  const end = Buffer.alloc(1);
  return Buffer.concat(records.flatMap((record) => [record, end]));
}

/** Decodes a path. If it is not UTF-8, its bytes above 127 become `\xNN`, so that different paths stay different. Pure. */
export function decodePath(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  return bytes.toString("latin1").replace(/[\x80-\xff]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);
}

/** Decodes text. Lines that are not UTF-8 are read as Latin-1, because replacement characters would hide a change. Pure. */
export function decodeLines(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  const lines = splitBytes(bytes, "\n").map((line) => line.toString(isUtf8(line) ? "utf8" : "latin1"));
  return lines.join("\n") + (bytes.at(-1) === 0x0a ? "\n" : "");
}
