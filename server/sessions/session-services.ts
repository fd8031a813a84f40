import type { EventLog } from "../../packages/event-log/event-log.ts";
import type { Catalogues } from "../agents/catalogue.ts";
import type { SandboxPolicy } from "../agents/sandbox/policy/sandbox-policy.ts";
import type { CreditLedger } from "../billing/credit-ledger.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { HydratedSession } from "../core/storage/projections/session-database.ts";
import type { Uploads } from "../files/uploads/uploads.ts";
import type { LaunchSettings } from "./agent/launch-settings.ts";
import type { AgentLimit } from "./agent/limit/agent-limit.ts";
import type { UsageLimits } from "./agent/usage-limits.ts";
import type { Approvers } from "./approvers.ts";
import type { Checkpoints } from "./git/checkpoints.ts";
import type { ReducedWorkspaces } from "./git/reduced-workspaces.ts";
import type { AgentHosts } from "./hosting/agent-hosts.ts";
import type { Broadcaster } from "./log/broadcaster.ts";
import type { Placement } from "./placement.ts";
import type { ActiveSession } from "./runtime/session-activity.ts";

/** Services that all sessions share. The directory passes this object to each session, whose parts call them. */
export interface SessionServices extends Pick<ModuleContext, "storage" | "gate" | "metrics" | "tracing" | "logger" | "now"> {
  readonly eventLog: EventLog;
  readonly broadcaster: Broadcaster;
  readonly catalogues: Catalogues;
  readonly sandboxPolicy: Pick<SandboxPolicy, "isolationOf">;
  readonly launchSettings: LaunchSettings;
  readonly hosts: AgentHosts;
  readonly agentLimit: AgentLimit;
  readonly usageLimits: UsageLimits;
  readonly placement: Placement;
  readonly checkpoints: Pick<Checkpoints, "take" | "besideStart" | "beforeTurn" | "afterTurn" | "stop">;
  readonly workspaces: Pick<ReducedWorkspaces, "restore">;
  readonly uploads: Uploads;
  readonly credits: Pick<CreditLedger, "forSession" | "releaseOrphans">;
  readonly approvers: Approvers;
  /** Absent for a gateway that is alone. */
  readonly owners?: SessionOwners | undefined;
  /** Called when the activity of a session has changed. */
  readonly onActivity: (tenantId: string, session: ActiveSession) => void;
}

/** Decides which of several gateways works on a session. */
export interface SessionOwners {
  /** Makes this gateway the owner of a new session. @param register inserts its row into the registry */
  create(tenantId: string, sessionId: string, register: () => Promise<unknown>): Promise<void>;
  /**
   * Makes this gateway the owner of a session, and reads it like `Storage.hydrate`.
   *
   * @throws OwnedElsewhereError
   */
  hydrate(tenantId: string, sessionId: string): Promise<HydratedSession | null>;
  /** Leaves a session to the gateway that needs it next. All its events must be committed. No-op if this gateway is not the owner. */
  release(tenantId: string, sessionId: string): Promise<void>;
  /** Returns the sessions that no gateway owns, not even one that is gone. */
  withoutOwner(sessionIds: readonly string[]): Promise<string[]>;
  /** Returns the sessions that no running gateway owns, and those that were claimed in the last seconds. */
  withoutSteadyOwner(sessionIds: readonly string[]): Promise<string[]>;
  /** Ends the agent that a former gateway has started for a session. Resolves with whether it is known to have ended. */
  endInherited(sessionId: string): Promise<boolean>;
}
