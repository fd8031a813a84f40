import { AgentStore } from "../features/rooms/agents/agent-store.ts";
import { answerJob } from "../features/rooms/agents/answer-job.ts";
import { RoomAgents } from "../features/rooms/agents/room-agents.ts";
import type { SessionParts } from "../sessions/session-parts.ts";
import type { Core } from "./core.ts";
import type { Services } from "./modules.ts";

/** Lets agents take part in the rooms of all tenants, and defines their jobs. */
export function createRoomAgents(
  { storage, gateways, observer, now }: Core,
  { owners }: SessionParts,
  { rooms, jobs, members, agentTurns }: Pick<Services, "rooms" | "jobs" | "members" | "agentTurns">,
): RoomAgents {
  const store = new AgentStore(storage, gateways.queue("room-agents"));
  const agents = new RoomAgents({ directory: rooms, gateways, sessions: owners, store, warn: observer.warn, now });
  jobs.defineJob(
    answerJob({
      store,
      turns: agentTurns,
      agents,
      async ownerOf(tenantId, { agentsSetBy }) {
        // No user has added the agents of a predefined room.
        const userId = agentsSetBy ?? (await members.list(tenantId)).find(({ role }) => role === "owner")?.user_id;
        return userId === undefined ? null : members.current(tenantId, userId);
      },
      now,
    }),
  );
  return agents;
}
