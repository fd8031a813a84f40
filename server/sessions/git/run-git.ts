import type { Readable } from "node:stream";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import type { Command, RunningProcess } from "../../agents/process/process-group.ts";
import type { Sandbox } from "../../agents/process/sandbox.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import { safeMessage } from "../../core/security/error-message.ts";

/** Git cannot do its work. The message is safe for clients. */
export class GitError extends Error {
  override readonly name = "GitError";
}

export interface GitOptions {
  readonly cwd: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly signal: AbortSignal;
  /** Receives each line of the output. Lines for which it returns true are not part of the result. */
  readonly onLine?: (line: string) => boolean;
}

/** Settings of the machine do not count, because filters, hooks and helpers that they name would run for files of the repository. */
const ISOLATED = {
  GIT_CONFIG_NOSYSTEM: "1",
  GIT_CONFIG_GLOBAL: "/dev/null",
  GIT_ATTR_NOSYSTEM: "1",
  GIT_ALLOW_PROTOCOL: "http",
  GIT_ASKPASS: "true",
  LC_ALL: "C",
};
const GRACE_MS = 1000;
/** Maximum number of lines that are returned. A server can send any number of them. */
const MAX_LINES = 200;
/** Maximum length of a line, in UTF-16 code units. The rest is dropped. */
const MAX_LINE_LENGTH = 8192;

/**
 * Runs git in a sandbox of `GitSandboxes`. Returns its exit code and the end of its output, which is untrusted. Without isolation, git
 * has the gateway's rights: never let it read the configuration of a workspace's repository, which can name programs.
 *
 * @throws GitError if it cannot be started, or is killed
 */
export async function runGit(
  sandbox: Pick<Sandbox, "start">,
  args: readonly string[],
  { cwd, environment, signal, onLine = () => false }: GitOptions,
): Promise<{ readonly exitCode: number; readonly lines: readonly string[] }> {
  signal.throwIfAborted();
  const env = { ...minimalEnvironment(process.env), ...environment, ...ISOLATED };
  const git = await start(sandbox, { command: "git", args, cwd, env, shell: false });
  const stop = () => void git.end(GRACE_MS);
  // In a cluster, the start may have waited for the guard.
  if (signal.aborted) stop();
  else signal.addEventListener("abort", stop);
  const lines: string[] = [];
  const read = async (output: Readable) => {
    for await (const line of linesOf(output)) {
      if (!onLine(line)) lines.push(line);
      if (lines.length > MAX_LINES) lines.shift();
    }
  };
  // The output breaks off if the sandbox ends.
  const [{ exitCode }] = await Promise.all([git.ended, Promise.allSettled([read(git.stderr), read(git.stdout)])]);
  signal.removeEventListener("abort", stop);
  signal.throwIfAborted();
  if (exitCode === null) throw new GitError("Git was stopped, for example by a limit of the session's sandbox.");
  return { exitCode, lines };
}

/** Returns why git has failed, in its own words. */
export function gitFailure(summary: string, lines: readonly string[]): string {
  const reasons = lines.filter((line) => /^(fatal|error|remote): /.test(line)).map((line) => line.replace(/^\w+: /, ""));
  return safeMessage(`${summary} ${reasons.join(" ")}`);
}

async function start(sandbox: Pick<Sandbox, "start">, command: Command): Promise<RunningProcess> {
  try {
    return await sandbox.start(command);
  } catch (error) {
    if (error instanceof AgentError) throw new GitError(safeMessage(error.message));
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    throw new GitError(
      "Git is not installed on the gateway's machine. Install it, also in the image of a sandbox that has one, and try again.",
    );
  }
}

/** Yields the lines that are not empty. Those of progress end with a carriage return. */
async function* linesOf(output: Readable): AsyncGenerator<string> {
  let begun = "";
  for await (const text of output.setEncoding("utf8")) {
    const lines = `${begun}${text}`.split(/[\r\n]/).map((line) => line.slice(0, MAX_LINE_LENGTH));
    begun = lines.pop() ?? "";
    yield* lines.filter((line) => line !== "");
  }
  if (begun !== "") yield begun;
}
