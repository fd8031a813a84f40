import type { Readable } from "node:stream";
import type { ProcessExited } from "../../../generated/gateway/types.ts";
import { startTimeout, waitAtMost } from "../../../packages/async/timeout.ts";
import { withSessionTools } from "../../agents/home/session-tools.ts";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import { AgentError, type AgentEvent } from "../../agents/runtime/agent-runtime.ts";
import { createSandbox, type SandboxOptions } from "../../agents/sandbox/create-sandbox.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { reportAsLines } from "../../sessions/agent/sandbox-reports.ts";
import type { SetupOutput } from "./setup-output.ts";

export interface CommandPlace extends Pick<SandboxOptions, "entry" | "workspace" | "launchSettings"> {
  readonly logger: Logger;
  /** Also receives the rejections of hosts that members can permit, because the output has no buttons. */
  readonly offerHost?: ((notice: AgentEvent) => void) | undefined;
}

export interface RepositoryCommand {
  readonly name: "set-up" | "test" | "fix";
  readonly command: string;
  readonly timeLimitMs: number;
  /** Receives the output, without secrets. */
  readonly output: Pick<SetupOutput, "add">;
  readonly signal: AbortSignal;
}

export interface CommandExit extends Pick<ProcessExited, "exitCode" | "message"> {
  /** Set if the command has exceeded its time limit. */
  readonly isLate?: true;
}

/** Time for a command to exit after SIGTERM, and for its pipes to close, in ms. */
const GRACE_MS = 1000;
/** Runs `$1` with its outputs in order. Kills the process group when standard input closes, as it does if the gateway is killed. */
const SUPERVISOR = 'exec 3<&0 </dev/null; ( (read -r line <&3; kill -9 0) >/dev/null 2>&1 & ); exec "$0" -c "$1" 2>&1 3<&-';

/** Runs a command of a repository in a new sandbox. Resolves when all of its processes have ended. */
export async function runCommand(
  { entry, workspace, launchSettings, logger, offerHost }: CommandPlace,
  { name, command, timeLimitMs, output, signal }: RepositoryCommand,
): Promise<CommandExit> {
  const { home, environment } = launchSettings;
  const secrets = new SecretValues(launchSettings.secrets);
  const sandbox = createSandbox({
    entry,
    workspace,
    // The command needs no sign-in of the agent.
    launchSettings: { ...launchSettings, home: home && { path: home.path, mounts: home.mounts } },
    report: reportAsLines((line, event) => {
      output.add(`\n${secrets.remove(line)}\n`);
      if (event.type === "agent.notice" && event.isGrantable) offerHost?.(event);
    }),
    reportsAllHosts: true,
    warn: (message, detail) => logger.warn({ ...detail }, message),
  });
  try {
    const env = await withSessionTools({ ...minimalEnvironment(process.env), ...environment }, workspace, launchSettings);
    const running = await sandbox.start({ command: SUPERVISOR, args: [command], cwd: workspace, env, shell: true });
    const late = new AbortController();
    const stopTimeout = startTimeout(timeLimitMs, () => late.abort());
    const end = () => void running.end(GRACE_MS);
    for (const one of [signal, late.signal]) one.addEventListener("abort", end);
    if (signal.aborted) end();
    const reading = Promise.all([running.stdout, running.stderr].map((pipe) => collect(pipe, secrets, output)));
    const { exitCode } = await running.ended.finally(stopTimeout);
    signal.removeEventListener("abort", end);
    await waitAtMost(reading, GRACE_MS);
    if (late.signal.aborted)
      return { exitCode: null, isLate: true, message: `The ${name} command took longer than ${inWords(timeLimitMs)}.` };
    return exitCode === null ? { exitCode, message: `The ${name} command was killed.` } : { exitCode };
  } catch (error) {
    logger.warn({ purpose: name, error }, "starting a command of a repository failed");
    return { exitCode: null, message: error instanceof AgentError ? error.message : `The ${name} command could not be started.` };
  } finally {
    await sandbox.close();
  }
}

function inWords(ms: number): string {
  const [count, unit] = ms % 60_000 === 0 ? [ms / 60_000, "minute"] : [ms / 1000, "second"];
  return `${count} ${unit}${count === 1 ? "" : "s"}`;
}

async function collect(pipe: Readable, secrets: SecretValues, output: RepositoryCommand["output"]): Promise<void> {
  const stream = secrets.stream();
  try {
    for await (const text of pipe.setEncoding("utf8")) output.add(stream.next(text));
  } catch {
    // The pipe breaks if the sandbox ends. The exit reports that.
  }
  output.add(stream.end());
}
