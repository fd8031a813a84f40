import { serializeError, serializeTurnQueued } from "../../generated/gateway/serializers.ts";
import { EventLog } from "../../packages/event-log/event-log.ts";
import { LogBroadcaster } from "../../packages/event-log/log-broadcaster.ts";
import { textFrame } from "../../packages/event-log/text-frame.ts";
import type { Core } from "../app/core.ts";
import { BudgetStore } from "../billing/budget-store.ts";
import { CreditLedger } from "../billing/credit-ledger.ts";
import { Uploads } from "../files/uploads/uploads.ts";
import { ActivityFeed } from "../sessions/activity/activity-feed.ts";
import { Provisions } from "../sessions/agent/provisions.ts";
import { AgentHosts } from "../sessions/hosting/agent-hosts.ts";
import { Broadcaster } from "../sessions/log/broadcaster.ts";
import { OwnerCalls } from "../sessions/owners/owner-calls.ts";
import { SessionDirectory } from "../sessions/session-directory.ts";
import { SessionList } from "../sessions/session-list.ts";
import { SessionRecords } from "../sessions/session-records.ts";

/** The sessions of all tenants, with what their turns write to and are charged by. */
export interface SessionParts {
  broadcaster: Broadcaster;
  /** Publishes the events of rooms, which are committed together with those of sessions. */
  roomBroadcaster: LogBroadcaster;
  eventLog: EventLog;
  credits: CreditLedger;
  budgets: BudgetStore;
  directory: SessionDirectory;
  /** Reaches sessions that other gateways own. */
  owners: OwnerCalls;
  list: SessionList;
  records: SessionRecords;
  activity: ActivityFeed;
  uploads: Uploads;
  provisions: Provisions;
  hosts: AgentHosts;
}

/** Error sent to the participants of sessions whose events wait for space on the disk. */
const DISK_FULL = {
  code: "INTERNAL",
  message: "The gateway's disk is full. New events are delayed until space is available.",
} as const;

export function createSessionParts({ storage, observer, catalogue, podium, config, gate, gateways, cluster, now }: Core): SessionParts {
  const broadcaster = new Broadcaster(gateways);
  const roomBroadcaster = new LogBroadcaster();
  const eventLog = new EventLog({
    target: storage,
    publish: (committed) => {
      observer.committed(committed);
      broadcaster.publish(committed);
      const ofRooms = committed.filter(({ logId }) => roomBroadcaster.participants(logId).size > 0);
      if (ofRooms.length === 0) return;
      observer.roomsCommitted(ofRooms);
      roomBroadcaster.publish(ofRooms);
    },
    onStall: (stalled, reason, sessionIds) => {
      observer.stall(stalled, reason);
      if (stalled) broadcaster.sendToSessions(sessionIds, textFrame(serializeError(DISK_FULL)));
    },
    now,
  });
  const budgets = new BudgetStore(storage);
  const credits = new CreditLedger(storage, budgets, now);
  const uploads = new Uploads({ storage, bucket: config.bucket, gate, gateways, warn: observer.warn, now });
  const provisions = new Provisions();
  provisions.add(async () => ({ networks: config.webhookNetworks }));
  const hosts = new AgentHosts(storage.layout.root, podium, cluster?.hosts);
  const directory = new SessionDirectory({
    storage,
    gate,
    uploads,
    log: eventLog,
    catalogue,
    provisions,
    hosts,
    owners: cluster?.sessions,
    releaseCredits: (...orphans) => credits.releaseOrphans(...orphans),
    creditsFor: (record, tenantId) => credits.forSession(tenantId, record.id, catalogue.pricing(record.agentType)),
    isWatched: (sessionId) => broadcaster.participants(sessionId).size > 0,
    onTurn: observer.turn,
    onActivity: (tenantId, session) => activity.changed(tenantId, session),
    onQueued: (sessionId, turn, position, sender) =>
      broadcaster.sendToSessions([sessionId], textFrame(serializeTurnQueued({ sessionId, turn, position })), sender),
    warn: observer.warn,
    now,
  });
  const owners = new OwnerCalls(directory, gateways);
  const list = new SessionList(storage, directory);
  const records = new SessionRecords(storage, directory);
  const activity = new ActivityFeed({
    broadcaster,
    sessionsOf: (tenantId) => directory.ofTenant(tenantId),
    loaded: (tenantId, sessionId) => directory.loaded(tenantId, sessionId),
    recentSessions: async (tenantId, limit) => (await list.page(tenantId, { limit, includeArchived: false })).sessions,
  });
  return {
    broadcaster,
    roomBroadcaster,
    eventLog,
    credits,
    budgets,
    directory,
    owners,
    list,
    records,
    activity,
    uploads,
    provisions,
    hosts,
  };
}
