import { AgentTurns } from "../automations/agent-turns.ts";
import { AgentStore } from "../rooms/agents/agent-store.ts";
import { answerJob } from "../rooms/agents/answer-job.ts";
import { RoomAgents } from "../rooms/agents/room-agents.ts";
import type { Core } from "./core.ts";
import type { Services } from "./services.ts";
import type { SessionParts } from "./session-parts.ts";

/** Lets agents take part in the rooms of all tenants, and defines their jobs. */
export function createRoomAgents(
  { storage, catalogue, observer, log, now }: Core,
  { directory, broadcaster }: SessionParts,
  { rooms, jobs, members, sessions, turns }: Pick<Services, "rooms" | "jobs" | "members" | "sessions" | "turns">,
): RoomAgents {
  const store = new AgentStore(storage);
  const agents = new RoomAgents({ directory: rooms, store, warn: observer.warn, now });
  // Sessions of rooms belong to no project.
  const defaultAgent = async () => undefined;
  jobs.defineJob(
    answerJob({
      store,
      turns: new AgentTurns({ sessions, turns, directory, broadcaster, storage, catalogue, defaultAgent, log }),
      find: (tenantId, key) => agents.find(tenantId, key),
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
