import type { SessionProcess } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { BackgroundResult } from "../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { AgentHosts } from "../hosting/agent-hosts.ts";
import type { SessionRuntime } from "../session-runtime.ts";
import type { ProcessStarter } from "./process-starter.ts";
import type { ProcessesService } from "./processes-service.ts";

/** Time in ms for which the agent waits for the first output, unless the command exits, and then for the screen. */
const FIRST_OUTPUT_MS = 3_000;
const SNAPSHOT_MS = 5_000;
const BACKGROUND_SIZE = { columns: 120, rows: 30 };

export interface BackgroundCommandsOptions extends Pick<ModuleContext, "now"> {
  readonly hosts: Pick<AgentHosts, "processesOf">;
  readonly starter: ProcessStarter;
  readonly service: ProcessesService;
}

/** Starts a command of an agent as a process of the user whose turn it is. Returns its screen after a short time. @throws GatewayError */
export async function startInBackground(
  { hosts, starter, service, now }: BackgroundCommandsOptions,
  session: SessionRuntime,
  processId: string,
  command: string,
): Promise<BackgroundResult> {
  const { id: sessionId, agentType } = session.record;
  const turn = session.state.active?.turn;
  if (turn === undefined) throw new GatewayError("NO_ACTIVE_TURN", "No turn is running.");
  const process: SessionProcess = { id: processId, command, createdBy: turn.chargedTo ?? turn.userId, createdAt: now() };
  const [exit, screen] = [Promise.withResolvers<number | null>(), Promise.withResolvers<string>()];
  let isAsked = false;
  const stop = service.observe(sessionId, (message) => {
    if (message.type === "processes") {
      const exitCode = message.items.find(({ id }) => id === processId)?.exitCode;
      if (exitCode !== undefined) exit.resolve(exitCode);
    } else if (isAsked && message.processId === processId && message.update.snapshot) screen.resolve(message.update.data);
  });
  try {
    await starter.start(process, BACKGROUND_SIZE, { session, actor: { ...BY_GATEWAY, actor: `agent:${agentType}` } });
    const exitCode = await waitAtMost(exit.promise, FIRST_OUTPUT_MS);
    isAsked = true;
    await hosts.processesOf(sessionId)?.call(sessionId, "requestSnapshot", processId);
    return { output: (await waitAtMost(screen.promise, SNAPSHOT_MS)) ?? "", exitCode };
  } finally {
    stop();
  }
}
