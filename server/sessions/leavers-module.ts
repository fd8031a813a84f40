import type { Holding } from "../../generated/gateway/types.ts";
import { addJob } from "../core/jobs/add-job.ts";
import type { JobDefinition } from "../core/jobs/job.ts";
import type { Module, ModuleContext } from "../core/modules/module.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { AcceptedTurn } from "../core/storage/accepted-turn.ts";
import type { Peer } from "../core/util/gateways.ts";
import { finishAll } from "../core/util/queues.ts";
import { nullIfDeleted } from "./api/background/background-sessions.ts";
import type { SessionRuntime } from "./runtime/session-runtime.ts";
import { openTurnsOf, stopTurns } from "./runtime/stop-turns.ts";
import { hasLeft } from "./runtime/turn-access.ts";
import type { SessionParts } from "./session-parts.ts";
import type { Sessions } from "./sessions-module.ts";
import { userOfTurn } from "./state/session-state.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly sessions: Pick<Sessions, "settleFormerMembers">;
}

interface Leaver {
  readonly userId: string;
}

/** Delay of the job, in ms, so that it also finds the turns, sessions and MCP servers that were being accepted during the removal. */
const LATE_TURNS_MS = 1000;
const LIST_CALL = "member.holdings";

/**
 * Stops the turns of removed members. Each gateway does so at once in the sessions that it has in memory. A job follows for the rest, such
 * as the turns that have outlived a gateway. `ProcessReaper` ends terminals.
 */
export function leaversModule({ storage, gateways, logger, now }: ModuleContext, { parts, sessions }: Needs) {
  const { directory, owners, hosts } = parts;
  const stopOnOwner = owners.define<Leaver, null>("session.stop-turns-of", (session, { userId }) => stopTurnsOf(session, userId));
  const listHere = async ({ tenantId, userId }: Leaver & { tenantId: string }): Promise<Holding[]> => [
    ...(await directory.ofTenant(tenantId)).flatMap((session) =>
      turnsOf(session, userId).map(({ turnId }) => stopped("turn", turnId, session.record.id)),
    ),
    ...hosts.processes
      .filter((session) => session.tenantId === tenantId)
      .flatMap(({ sessionId, items }) =>
        items.filter(({ createdBy }) => createdBy === userId).map(({ id }) => stopped("terminal", id, sessionId)),
      ),
  ];
  gateways.serve(LIST_CALL, listHere);
  storage.onNotification("journal.entry_added", ({ entryType, subject }, { tenantId }) => {
    if (entryType !== "member.removed") return;
    const userId = subject.slice("members/".length);
    directory
      .ofTenant(tenantId)
      .then((sessions) => Promise.all(sessions.map((session) => stopTurnsOf(session, userId))))
      .catch((error: unknown) => logger.warn({ tenantId, error }, "stopping the turns of a removed member failed"));
  });
  const job: JobDefinition<Leaver> = {
    type: "member.stop_turns",
    timeLimit: 120_000,
    waitsFor: "agents",
    removeWhenDone: true,
    async run({ userId }, { tenantId, signal }) {
      if (!(await hasLeft(storage, tenantId, userId))) return;
      const { working } = await directory.recovery.live(tenantId);
      const stops = working.map((sessionId) => stopOnOwner({ tenantId, sessionId, userId }, signal).catch(nullIfDeleted));
      // One session that fails must not keep the others running.
      await finishAll([...stops, sessions.settleFormerMembers(tenantId)]);
    },
  };
  return {
    jobs: [job],
    async holdingsOf(tenantId, userId) {
      const request = { tenantId, userId };
      const ask = (peer: Peer) =>
        gateways.call<Holding[]>(peer, LIST_CALL, request).catch(() => {
          throw new GatewayError("OWNER_UNAVAILABLE", "A gateway of the cluster does not answer. Retry later.");
        });
      return (await Promise.all([listHere(request), ...gateways.others.map(ask)])).flat();
    },
    onMemberRemoval: async (_tenantId, userId) =>
      addJob({ type: job.type, input: { userId }, priority: "high", runAt: now() + LATE_TURNS_MS }),
  } satisfies Module;
}

function turnsOf(session: SessionRuntime, userId: string): AcceptedTurn[] {
  return openTurnsOf(session).filter((turn) => userOfTurn(turn) === userId);
}

async function stopTurnsOf(session: SessionRuntime, userId: string): Promise<null> {
  await stopTurns(session, (turn) => userOfTurn(turn) === userId);
  return null;
}

function stopped(kind: "turn" | "terminal", id: string, sessionId: string): Holding {
  return { kind, id, sessionId, outcome: "stopped" };
}
