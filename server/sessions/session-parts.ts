import { serializeError } from "../../generated/gateway/serializers.ts";
import { EventLog } from "../../packages/event-log/event-log.ts";
import { textFrame } from "../../packages/event-log/text-frame.ts";
import type { Catalogues } from "../agents/catalogue.ts";
import type { Podium } from "../agents/podium/podium.ts";
import { AgentError } from "../agents/runtime/agent-runtime.ts";
import type { SandboxPolicy } from "../agents/sandbox/policy/sandbox-policy.ts";
import { SandboxUnavailableError } from "../agents/sandbox/sandbox-unavailable.ts";
import type { CreditLedger } from "../billing/credit-ledger.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { Layout } from "../core/storage/data-folder/layout.ts";
import type { Uploads } from "../files/uploads/uploads.ts";
import { LaunchSettings, type LaunchSettingsSource } from "./agent/launch-settings.ts";
import { AgentLimit } from "./agent/limit/agent-limit.ts";
import { isScratchSession } from "./agent/scratch-sessions.ts";
import { UsageLimits } from "./agent/usage-limits.ts";
import { Approvers } from "./approvers.ts";
import { ActivityFeed } from "./directory/activity-feed.ts";
import { agentOutdater, type OutdateAgents } from "./directory/outdate-agents.ts";
import { OwnerCalls } from "./directory/owner-calls.ts";
import { SessionDirectory, SessionRecords } from "./directory/session-directory.ts";
import { SessionList } from "./directory/session-list.ts";
import { filesStorer, type StoreFiles } from "./directory/store-files.ts";
import { assertPlaced } from "./errors.ts";
import { Checkpoints } from "./git/checkpoints.ts";
import { GitSandboxes } from "./git/git-sandboxes.ts";
import { withGrants } from "./grant-files.ts";
import { AgentHosts, type HostKeeper } from "./hosting/agent-hosts.ts";
import { Broadcaster } from "./log/broadcaster.ts";
import { McpServerStore } from "./mcp/mcp-server-store.ts";
import { type DemandReader, demandReader, lonePlacement, type Placement } from "./placement.ts";
import { gitFieldSetter, rebuilder, type SessionGit } from "./session-git.ts";
import type { SessionHooks } from "./session-hooks.ts";
import { isUntrusted } from "./session-kinds.ts";
import type { SessionOwners } from "./session-services.ts";

const UNENFORCEABLE_HOSTS =
  "The session is restricted to certain hosts, but its agent has no sandbox here that could enforce this. Ask the operator for one, or remove the hosts from the automation's policy.";

/** The sessions of all tenants, with what their turns write to and are charged by. */
export interface SessionParts {
  catalogues: Catalogues;
  /** Null if no agents run on Podium. */
  podium: Podium | null;
  sandboxPolicy: SandboxPolicy;
  broadcaster: Broadcaster;
  eventLog: EventLog;
  credits: CreditLedger;
  approvers: Approvers;
  agentLimit: AgentLimit;
  usageLimits: UsageLimits;
  placement: Placement;
  demandOf: DemandReader;
  directory: SessionDirectory;
  /** Reaches sessions that other gateways own. */
  owners: OwnerCalls;
  storeFiles: StoreFiles;
  list: SessionList;
  records: SessionRecords;
  hooks: Pick<SessionHooks, "hasLimitedLanding">;
  activity: ActivityFeed;
  launchSettings: LaunchSettings;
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

interface Needs extends Pick<SessionParts, "catalogues" | "podium" | "sandboxPolicy"> {
  readonly billing: Pick<SessionParts, "credits">;
  readonly files: { readonly uploads: Uploads };
  /** Null for a single gateway. */
  readonly cluster: { readonly hosts: HostKeeper; readonly sessions: SessionOwners; readonly placement: Placement } | null;
  readonly hooks: SessionHooks;
}

export function createSessionParts(context: ModuleContext, needs: Needs): SessionParts {
  const { catalogues, podium, sandboxPolicy, cluster, hooks } = needs;
  const { credits } = needs.billing;
  const { uploads } = needs.files;
  const { storage, config, gateways, metrics, logger, now } = context;
  const broadcaster = new Broadcaster(gateways);
  const eventLog = new EventLog({
    target: storage,
    publish: (committed) => {
      for (const { firstSeq, lastSeq } of committed) metrics.events.inc(lastSeq - firstSeq + 1);
      broadcaster.publish(committed);
      hooks.onCommitted(committed);
    },
    onStall: (stalled, reason, sessionIds) => {
      metrics.storageStalled.set(stalled ? 1 : 0);
      if (!stalled) return logger.info("disk has space again");
      logger.error({ reason }, "disk full, events are delayed");
      broadcaster.sendToSessions(sessionIds, textFrame(serializeError(DISK_FULL)));
    },
    now,
  });
  const demandOf = demandReader(catalogues, hooks);
  const placement = cluster?.placement ?? lonePlacement(gateways, demandOf);
  const launchSettings = new LaunchSettings(catalogues);
  // The first source, because the others depend on it.
  launchSettings.add(isolationSource(sandboxPolicy, catalogues, storage.layout));
  launchSettings.add(async () => ({ networks: config.webhookNetworks }));
  const hosts = new AgentHosts(storage.layout.root, hooks.onProcesses, podium, cluster?.hosts, logger);
  const sandboxes = new GitSandboxes({
    layout: storage.layout,
    policy: sandboxPolicy,
    admit(id) {
      assertPlaced(placement.heldFor(id));
      return storage.files.sessions.restore(id);
    },
    logger,
  });
  const { workspaces } = sandboxes;
  launchSettings.add(({ tenantId, session }) => workspaces.restore(tenantId, session).then(() => ({})));
  const checkpoints = new Checkpoints({ storage, sandboxes, logger });
  const approvers = new Approvers(hooks);
  const agentLimit = new AgentLimit({ ...context, hosts });
  const usageLimits = new UsageLimits(context);
  const shared = { catalogues, sandboxPolicy, broadcaster, eventLog, credits, approvers, placement, agentLimit, launchSettings, hosts };
  const directory = new SessionDirectory({
    ...context,
    ...shared,
    hooks,
    usageLimits,
    uploads,
    checkpoints,
    workspaces,
    owners: cluster?.sessions,
    onActivity: (tenantId, session) => activity.changed(tenantId, session),
  });
  const mcpStore = new McpServerStore(storage, context.secrets);
  const owners = new OwnerCalls(directory, gateways);
  const list = new SessionList(context, directory, hooks);
  const records = new SessionRecords(storage, directory);
  const activity = new ActivityFeed({ broadcaster, directory, list, hooks });
  return {
    ...shared,
    hooks,
    usageLimits,
    podium,
    demandOf,
    directory,
    owners,
    storeFiles: filesStorer(storage, owners, cluster?.sessions),
    list,
    records,
    activity,
    mcpStore,
    outdateAgents: agentOutdater(directory, mcpStore, usageLimits, gateways, logger),
    git: {
      sandboxes,
      checkpoints,
      rebuild: rebuilder(storage, launchSettings),
      setFields: gitFieldSetter(storage, directory, broadcaster),
    },
  };
}

/** Gives a session the rules of its sandbox. Nothing starts in one whose restrictions cannot be enforced. */
function isolationSource(policy: Pick<SandboxPolicy, "isolationOf">, catalogues: Catalogues, own: Layout): LaunchSettingsSource {
  return async ({
    tenantId,
    session,
    isTerminal,
    tenantCatalogue = catalogues.operator,
    original: { id, layout } = { id: session.id, layout: own },
  }) => {
    const { agentType, restrictions } = session;
    const isolation = policy.isolationOf(agentType, restrictions?.hosts, tenantId);
    // Their start would fail anyway, but only after the installation of the agent's program.
    if (isolation?.launcher.kind === "unavailable" && (isTerminal || tenantCatalogue.entries.get(agentType)?.runtime === "acp"))
      throw new SandboxUnavailableError(isolation.launcher.message);
    if (isolation === undefined && isUntrusted({ restrictions })) {
      throw new AgentError(
        { code: "AGENT_UNAVAILABLE", message: "This session has other people's code, which needs a sandbox." },
        { isSafe: true },
      );
    }
    if (isolation !== undefined || restrictions?.hosts === undefined)
      return { isolation: isScratchSession(id) ? isolation : withGrants(isolation, layout, tenantId, { ...session, id }) };
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message: UNENFORCEABLE_HOSTS }, { isSafe: true });
  };
}
