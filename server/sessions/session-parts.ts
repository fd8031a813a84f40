import { serializeError } from "../../generated/gateway/serializers.ts";
import { EventLog } from "../../packages/event-log/event-log.ts";
import { LogBroadcaster } from "../../packages/event-log/log-broadcaster.ts";
import { textFrame } from "../../packages/event-log/text-frame.ts";
import type { AgentCatalogue } from "../agents/catalogue.ts";
import type { Podium } from "../agents/podium/podium.ts";
import type { SandboxPolicy } from "../agents/sandbox/policy/sandbox-policy.ts";
import { BudgetStore } from "../billing/budget-store.ts";
import { CreditLedger } from "../billing/credit-ledger.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import { Uploads } from "../files/uploads/uploads.ts";
import { ActivityFeed } from "./activity/activity-feed.ts";
import { isolationSource } from "./agent/isolation-source.ts";
import { agentOutdater, type OutdateAgents } from "./agent/outdate-agents.ts";
import { Provisions } from "./agent/provisions.ts";
import { Approvers } from "./approvers.ts";
import { Checkpoints } from "./git/checkpoints.ts";
import { GitSandboxes } from "./git/git-sandboxes.ts";
import { gitFieldSetter, type SessionGit } from "./git/session-git.ts";
import { AgentHosts, type HostKeeper } from "./hosting/agent-hosts.ts";
import { Broadcaster } from "./log/broadcaster.ts";
import { McpServerStore } from "./mcp/mcp-server-store.ts";
import { OwnerCalls } from "./owners/owner-calls.ts";
import { SessionDirectory } from "./session-directory.ts";
import { SessionList } from "./session-list.ts";
import type { SessionOwners } from "./session-owners.ts";
import { SessionRecords } from "./session-records.ts";

/** The sessions of all tenants, with what their turns write to and are charged by. */
export interface SessionParts {
  catalogue: AgentCatalogue;
  /** Null if no agents run on Podium. */
  podium: Podium | null;
  sandboxPolicy: SandboxPolicy;
  broadcaster: Broadcaster;
  /** Publishes the events of rooms, which are committed together with those of sessions. */
  roomBroadcaster: LogBroadcaster;
  eventLog: EventLog;
  credits: CreditLedger;
  budgets: BudgetStore;
  approvers: Approvers;
  directory: SessionDirectory;
  /** Reaches sessions that other gateways own. */
  owners: OwnerCalls;
  list: SessionList;
  records: SessionRecords;
  activity: ActivityFeed;
  uploads: Uploads;
  provisions: Provisions;
  mcpStore: McpServerStore;
  outdateAgents: OutdateAgents;
  hosts: AgentHosts;
  git: SessionGit;
}

/** Error sent to the participants of sessions whose events wait for space on the disk. */
const DISK_FULL = {
  code: "INTERNAL",
  message: "The gateway's disk is full. New events are delayed until space is available.",
} as const;

/** @param cluster null for a single gateway */
export function createSessionParts(
  context: ModuleContext,
  { catalogue, podium, sandboxPolicy }: Pick<SessionParts, "catalogue" | "podium" | "sandboxPolicy">,
  cluster: { readonly hosts: HostKeeper; readonly sessions: SessionOwners } | null,
): SessionParts {
  const { storage, config, gate, gateways, metrics, log, now } = context;
  const broadcaster = new Broadcaster(gateways);
  const roomBroadcaster = new LogBroadcaster();
  const eventLog = new EventLog({
    target: storage,
    publish: (committed) => {
      for (const { firstSeq, lastSeq } of committed) metrics.events.inc(lastSeq - firstSeq + 1);
      broadcaster.publish(committed);
      const ofRooms = committed.filter(({ logId }) => roomBroadcaster.participants(logId).size > 0);
      if (ofRooms.length === 0) return;
      for (const { firstSeq, lastSeq } of ofRooms) metrics.roomEvents.inc(lastSeq - firstSeq + 1);
      roomBroadcaster.publish(ofRooms);
    },
    onStall: (stalled, reason, sessionIds) => {
      metrics.storageStalled.set(stalled ? 1 : 0);
      if (!stalled) return log.info("disk has space again");
      log.error({ reason }, "disk full, events are delayed");
      broadcaster.sendToSessions(sessionIds, textFrame(serializeError(DISK_FULL)));
    },
    now,
  });
  const budgets = new BudgetStore(storage);
  catalogue.readTenantPrices(async (tenantId) => (await budgets.read(tenantId)).budget.prices ?? {});
  const credits = new CreditLedger(storage, budgets, now);
  const uploads = new Uploads({ storage, bucket: config.bucket, gate, gateways, log, now });
  const provisions = new Provisions(catalogue);
  // The first source, because the others depend on it.
  provisions.add(isolationSource(sandboxPolicy));
  provisions.add(async () => ({ networks: config.webhookNetworks }));
  const hosts = new AgentHosts(storage.layout.root, podium, cluster?.hosts, log);
  const sandboxes = new GitSandboxes({ layout: storage.layout, policy: sandboxPolicy, log });
  const checkpoints = new Checkpoints({ storage, sandboxes, log });
  const approvers = new Approvers();
  const directory = new SessionDirectory({
    approvers,
    storage,
    gate,
    uploads,
    eventLog,
    broadcaster,
    catalogue,
    provisions,
    checkpoints,
    hosts,
    sandboxPolicy,
    owners: cluster?.sessions,
    credits,
    metrics,
    tracing: context.tracing,
    onActivity: (tenantId, session) => activity.changed(tenantId, session),
    logger: log,
    now,
  });
  const mcpStore = new McpServerStore(storage, context.secrets);
  const owners = new OwnerCalls(directory, gateways);
  const list = new SessionList(storage, directory);
  const records = new SessionRecords(storage, directory);
  const activity = new ActivityFeed({ broadcaster, directory, list });
  return {
    catalogue,
    podium,
    sandboxPolicy,
    broadcaster,
    roomBroadcaster,
    eventLog,
    credits,
    budgets,
    approvers,
    directory,
    owners,
    list,
    records,
    activity,
    uploads,
    provisions,
    mcpStore,
    outdateAgents: agentOutdater(directory, mcpStore, gateways, log),
    hosts,
    git: { sandboxes, checkpoints, setFields: gitFieldSetter(storage, directory, broadcaster) },
  };
}
