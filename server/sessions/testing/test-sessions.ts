import { onTestFinished } from "vitest";
import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { testCatalogues } from "../../agents/testing/test-catalogues.ts";
import type { TurnCredits } from "../../billing/turn-charges.ts";
import { Metrics } from "../../core/observability/metrics.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { NO_TRACING } from "../../core/observability/tracing.ts";
import { TenantGate } from "../../core/platform/tenant-gate.ts";
import { openTestStorage, storedEvents, type TestStorage } from "../../core/storage/testing/test-storage.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { Uploads } from "../../files/uploads/uploads.ts";
import { LaunchSettings } from "../agent/launch-settings.ts";
import { AgentLimit } from "../agent/limit/agent-limit.ts";
import { UsageLimits } from "../agent/usage-limits.ts";
import { Approvers } from "../approvers.ts";
import { SessionDirectory } from "../directory/session-directory.ts";
import { AgentHosts } from "../hosting/agent-hosts.ts";
import { Broadcaster } from "../log/broadcaster.ts";
import { lonePlacement } from "../placement.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { TurnAcceptance } from "../runtime/turn-intake.ts";
import type { SessionHooks } from "../session-hooks.ts";

const FREE: TurnCredits = { step: 0, reserve: async () => null, cost: () => ({ total: 0 }), release: async () => undefined };

/** Hooks of sessions without other modules. */
export const NO_HOOKS: SessionHooks = {
  approversOf: async () => null,
  roleOf: async () => undefined,
  onTenantOpened: async () => undefined,
  onLoaded: async () => undefined,
  onTitle: () => undefined,
  switchAgent: () => undefined,
  onIntervention: () => undefined,
  standingApprovals: () => ({ keep: async () => undefined, allows: async () => false, audit: async () => undefined }),
  onProcesses: () => undefined,
  onCommitted: () => undefined,
  readConfig: async () => ({ json: "{}" }),
  mcpToken: async () => ({ reason: "These sessions have no connections." }),
  startInBackground: () => Promise.reject(new Error("These sessions have no terminals.")),
  onHandOver: async () => undefined,
  hasLimitedLanding: async () => false,
  repositoryLabels: async () => [],
  permitsProject: async () => false,
  remoteSessions: () => null,
};

export interface TestSessions extends TestStorage {
  uploads: Uploads;
  agents: ScriptedAgents;
  directory: SessionDirectory;
  launchSettings: LaunchSettings;
  /** A session with the agent `scripted`. */
  session: SessionRuntime;
  /** Accepts a turn of a user without starting it. */
  accept(userId?: string, whenBusy?: "reject" | "queue" | "interrupt"): Promise<TurnAcceptance>;
  /** Returns all events of the session. */
  events(): Promise<DurableEvent[]>;
  /** Returns a summary of the log: the types of its events, and the new status for `session_state`. */
  story(): Promise<string[]>;
}

/** Opens sessions in a temporary folder, without a gateway. */
export async function openTestSessions(): Promise<TestSessions> {
  const stored = await openTestStorage();
  const agents = new ScriptedAgents();
  const uploads = new Uploads({ storage: stored.storage, quotaOf: async () => Number.MAX_SAFE_INTEGER, logger: testLog(), now: Date.now });
  const launchSettings = new LaunchSettings();
  const directory = new SessionDirectory({
    hooks: NO_HOOKS,
    approvers: new Approvers(NO_HOOKS),
    agentLimit: new AgentLimit({ config: { maxRunningAgents: null }, hosts: { untakenAgents: 0 }, metrics: new Metrics(), now: Date.now }),
    usageLimits: new UsageLimits({ storage: stored.storage, gateways: ALONE, logger: testLog(), now: Date.now }),
    placement: lonePlacement(ALONE, async () => ({ labels: [], needsSlot: false })),
    gate: new TenantGate(),
    storage: stored.storage,
    uploads,
    eventLog: stored.log,
    broadcaster: new Broadcaster(),
    sandboxPolicy: { isolationOf: () => undefined },
    catalogues: testCatalogues(agents.catalogue),
    launchSettings,
    workspaces: { restore: async () => undefined },
    checkpoints: {
      take: async () => null,
      besideStart: () => undefined,
      beforeTurn: () => null,
      afterTurn: async () => null,
      stop: async () => undefined,
    },
    hosts: new AgentHosts(stored.storage.layout.root, NO_HOOKS.onProcesses),
    credits: { forSession: () => FREE, releaseOrphans: async () => undefined },
    metrics: new Metrics(),
    tracing: NO_TRACING,
    now: Date.now,
    onActivity: () => undefined,
    logger: testLog(),
  });
  const session = await directory.create("acme", {
    agentType: "scripted",
    name: "Test",
    projectId: null,
    metadata: {},
    cwd: null,
    createdBy: "ada",
  });
  onTestFinished(() => session.close("shutdown"));
  const events = async () => {
    await session.log.whenCommitted(session.log.lastSeq);
    return (await storedEvents(stored.storage, session.record.id)) as unknown as DurableEvent[];
  };
  return {
    ...stored,
    uploads,
    agents,
    directory,
    launchSettings,
    session,
    accept: (userId = "ada", whenBusy = "reject") =>
      session.accept({ type: "run_turn", sessionId: session.record.id, text: "go", whenBusy }, userId),
    events,
    story: async () => (await events()).map((event) => (event.type === "session_state" ? event.status : event.type)),
  };
}
