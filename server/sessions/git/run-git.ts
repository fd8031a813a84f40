import { createInterface } from "node:readline";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import { ProcessGroup } from "../../agents/process/process-group.ts";
import { safeMessage } from "../../core/security/error-message.ts";

/** Git cannot do its work. The message is safe for clients. */
export class GitError extends Error {
  override readonly name = "GitError";
}

export interface GitOptions {
  readonly cwd: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly signal: AbortSignal;
  /** Receives each line of the output to standard error. Lines for which it returns true are not part of the result. */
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

/** Runs git in the gateway. Returns its exit code and the end of its output. @throws GitError if it is not installed */
export async function runGit(
  args: readonly string[],
  { cwd, environment, signal, onLine = () => false }: GitOptions,
): Promise<{ readonly exitCode: number | null; readonly lines: readonly string[] }> {
  signal.throwIfAborted();
  const env = { ...minimalEnvironment(process.env), ...environment, ...ISOLATED };
  const git = await start({ command: "git", args, cwd, env, shell: false });
  const stop = () => void git.end(GRACE_MS);
  // In a cluster, the start may have waited for the guard.
  if (signal.aborted) stop();
  else signal.addEventListener("abort", stop);
  const lines: string[] = [];
  const read = async (input: NodeJS.ReadableStream) => {
    // Progress ends with a carriage return.
    for await (const line of createInterface({ input })) {
      if (!onLine(line)) lines.push(line);
      if (lines.length > MAX_LINES) lines.shift();
    }
  };
  const [{ exitCode }] = await Promise.all([git.ended, read(git.stderr), read(git.stdout)]);
  signal.removeEventListener("abort", stop);
  signal.throwIfAborted();
  return { exitCode, lines };
}

/** Returns why git has failed, in its own words. */
export function gitFailure(summary: string, lines: readonly string[]): string {
  const reasons = lines.filter((line) => /^(fatal|error|remote): /.test(line)).map((line) => line.replace(/^\w+: /, ""));
  return safeMessage(`${summary} ${reasons.join(" ")}`);
}

async function start(command: Parameters<typeof ProcessGroup.start>[0]): Promise<ProcessGroup> {
  try {
    return await ProcessGroup.start(command);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    throw new GitError("Git is not installed on the gateway's machine. Install it, and try again.");
  }
}
