import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { untilAborted } from "../../../packages/async/timeout.ts";
import type { DeleteCommand } from "../known-agents.ts";
import type { Environment } from "../process/process-environment.ts";
import { type AgentContext, AgentError } from "../runtime/agent-runtime.ts";
import { describeExit, programFailureMessage } from "./agent-failure.ts";
import { readStderr } from "./read-stderr.ts";
import { startProgram } from "./start-program.ts";

/**
 * Deletes a session by a subcommand of the agent's program. No-op if the entry hides the program's arguments in a wrapper.
 *
 * @throws AgentError
 */
export async function runDeleteCommand(
  entry: AcpAgent,
  { replaces, args, notFoundMessage }: DeleteCommand,
  sessionId: string,
  { sandbox, workspace, signal, environment }: Pick<AgentContext, "sandbox" | "workspace" | "signal"> & { environment: Environment },
): Promise<void> {
  const given = entry.args ?? [];
  const index = given.lastIndexOf(replaces);
  if (index < 0) return;
  const group = await startProgram({ ...entry, args: [...given.slice(0, index), ...args, sessionId] }, sandbox, workspace, environment);
  let isMissing = false;
  const read = readStderr(group.stderr, (line) => {
    isMissing ||= line.includes(notFoundMessage);
  });
  group.stdin.end();
  group.stdout.resume();
  const [status] = await untilAborted(Promise.all([group.ended, read]), signal).finally(() => group.kill());
  if (status.exitCode === 0 || isMissing) return;
  throw new AgentError({
    code: "AGENT_FAILED",
    message: programFailureMessage(entry.command, `${describeExit(status)} when it deleted a session.`),
  });
}
