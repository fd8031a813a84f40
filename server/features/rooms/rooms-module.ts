import type { RoomsFile } from "../../../generated/gateway/types.ts";
import { LogBroadcaster } from "../../../packages/event-log/log-broadcaster.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { SessionHooks } from "../../sessions/session-hooks.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { AgentTurns } from "../automations/turns/agent-turns.ts";
import type { Settings } from "../settings/settings-module.ts";
import { AgentStore } from "./agents/agent-store.ts";
import { answerJob } from "./agents/answer-job.ts";
import { RoomAgents } from "./agents/room-agents.ts";
import { leaverRooms } from "./leaver-rooms.ts";
import { RoomDirectory, type SharedRooms } from "./room-directory.ts";
import { RoomsOperations } from "./rooms-operations.ts";
import { RoomsService } from "./rooms-service.ts";
import { roomsOf } from "./stored-rooms.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly files: { readonly uploads: Uploads };
  readonly people: People;
  readonly settings: Settings;
  readonly automations: { readonly agentTurns: AgentTurns };
  /** Content of `ROOMS_FILE`. */
  readonly predefined: RoomsFile;
  /** Null without a cluster. */
  readonly shared: SharedRooms | null;
}

export function roomsModule(context: ModuleContext, needs: Needs) {
  const { storage, gateways, metrics, unlessFenced, now } = context;
  const { eventLog, owners, streams, catalogues } = needs.sessions;
  const { members, access } = needs.people;
  const { configStore } = needs.settings;
  const { predefined, shared } = needs;
  const broadcaster = new LogBroadcaster();
  const rooms = new RoomDirectory({
    ...context,
    eventLog,
    broadcaster,
    store: configStore,
    predefined,
    quota: needs.files.uploads.quota,
    shared,
    members,
  });
  metrics.beforeRead(() => {
    const { occupied, participants, clients } = rooms.count();
    metrics.occupiedRooms.set(occupied);
    metrics.roomParticipants.set(participants);
    metrics.roomClients.set(clients);
  });
  const store = new AgentStore(storage, gateways.queue("room-agents"));
  const agents = new RoomAgents({ ...context, directory: rooms, sessions: owners, store });
  const answering = answerJob({ store, turns: needs.automations.agentTurns, agents, members, catalogues, now });
  const leavers = leaverRooms(context, configStore);
  return {
    ...leavers,
    rooms,
    onCommitted(committed) {
      const ofRooms = committed.filter(({ logId }) => broadcaster.participants(logId).size > 0);
      if (ofRooms.length === 0) return;
      for (const { firstSeq, lastSeq } of ofRooms) metrics.roomEvents.inc(lastSeq - firstSeq + 1);
      broadcaster.publish(ofRooms);
    },
    operations: { rooms: new RoomsOperations({ directory: rooms, agents, streams, access, catalogues }) },
    messages: { rooms: new RoomsService(rooms, access) },
    jobs: [answering, ...leavers.jobs],
    holdingsOf: async (...member) => ((await members.current(...member)) === null ? [] : leavers.holdingsOf(...member)),
    dependents: async (tenantId) =>
      (await roomsOf(configStore, tenantId)).map(({ record: { name, visibility, agents = [] } }) => ({
        kind: "room",
        name: visibility === "private" ? null : name,
        needs: { agent: agents.map(({ agentType }) => agentType) },
      })),
    purge: { name: "rooms", run: (tenantId) => rooms.purge(tenantId) },
    sweep: (tenantIds) => rooms.sweep(tenantIds),
    closeTenant: (tenantId) => rooms.stop(tenantId),
    close: () => unlessFenced(rooms.close()),
  } satisfies Module & Pick<SessionHooks, "onCommitted"> & { rooms: RoomDirectory };
}
