import type { Session } from "../../generated/gateway/types.ts";
import type { Committed } from "../../packages/event-log/event-log.ts";
import type { Readers } from "../core/request/session-access.ts";
import type { ApproverSources } from "./approvers.ts";
import type { ProcessListener } from "./hosting/process-link.ts";
import type { Activity, ActivityQuery } from "./runtime/session-activity.ts";
import type { RuntimeHooks, SessionRuntime } from "./runtime/session-runtime.ts";
import type { SessionServices } from "./session-services.ts";

/** Calls from `SessionParts` to the modules that are created after them. `app/modules.ts` completes them. */
export interface SessionHooks extends ApproverSources, RuntimeHooks {
  /** Completes the opening of a tenant, before any request is served for it. It must not find sessions. */
  readonly onTenantOpened: (tenantId: string) => Promise<void>;
  /** Completes what an earlier process has begun for a session, before any request or turn uses it. It must not look up that session. */
  readonly onLoaded: (tenantId: string, session: SessionRuntime) => Promise<void>;
  /** Ends the clone and the set-up command of a session that moves. Its next worker repeats them. */
  readonly onHandOver: (sessionId: string) => Promise<void>;
  /** Receives everything that agent hosts report about processes. */
  readonly onProcesses: ProcessListener;
  /** Receives the events of each commit, which includes those of rooms. */
  readonly onCommitted: (committed: readonly Committed[]) => void;
  /** Whether a tenant may use a folder of the machine. */
  readonly permitsProject: (tenantId: string, folder: string) => Promise<boolean>;
  /** Whether a session has an open landing with `maxCost`. */
  readonly hasLimitedLanding: (tenantId: string, sessionId: string) => Promise<boolean>;
  /** Returns the labels that a repository requires of a worker; none if it was removed. */
  readonly repositoryLabels: (tenantId: string, repositoryId: string) => Promise<readonly string[]>;
  /** Returns the sessions of the other gateways; null if the gateway is alone. */
  readonly remoteSessions: () => RemoteSessions | null;
}

/** Services of sessions, with the hooks that the directory calls and passes to each session. */
export interface DirectoryServices extends SessionServices {
  readonly hooks: SessionHooks;
}

/** A `session_activity` message as a text frame. */
export interface ActivityReport {
  readonly sessionId: string;
  readonly frame: Buffer;
  readonly readers: Readers;
}

/** The sessions that other gateways of a cluster own. */
export interface RemoteSessions {
  /** Has the other gateways report the activity of a tenant for as long as it is watched here. */
  watch(tenantId: string): Promise<void>;
  /** Whether a client of another gateway watches the activity of a tenant. */
  isWatched(tenantId: string): boolean;
  /** Sends reports to the watchers on other gateways, in order with announcements. */
  report(tenantId: string, reports: readonly ActivityReport[]): void;
  /** Prevents that other gateways send reports of a session that they still hold. */
  deleted(tenantId: string, sessionId: string): void;
  /**
   * Returns the selected activities of each gateway. Reports that are older than these have been delivered by then.
   *
   * @throws GatewayError OWNER_UNAVAILABLE
   */
  activities(tenantId: string, query: ActivityQuery): Promise<Activity[]>;
  /** Returns the current state of those sessions whose owners respond quickly, and whether all owners have responded. */
  current(tenantId: string, sessionIds: readonly string[]): Promise<{ sessions: Session[]; isComplete: boolean }>;
}
