import type { Committed } from "../../packages/event-log/event-log.ts";
import type { ApproverSources } from "./approvers.ts";
import type { ProcessListener } from "./hosting/process-link.ts";
import type { RemoteSessions } from "./remote-sessions.ts";
import type { RuntimeHooks, SessionRuntime } from "./session-runtime.ts";
import type { SessionServices } from "./session-services.ts";

/** Calls from `SessionParts` to the modules that are created after them. `app/modules.ts` completes them. */
export interface SessionHooks extends ApproverSources, RuntimeHooks {
  /** Completes the opening of a tenant, before any request is served for it. It must not find sessions. */
  readonly onTenantOpened: (tenantId: string) => Promise<void>;
  /** Completes what an earlier process has begun for a session, before any request or turn uses it. It must not look up that session. */
  readonly onLoaded: (tenantId: string, session: SessionRuntime) => Promise<void>;
  /** Receives everything that agent hosts report about processes. */
  readonly onProcesses: ProcessListener;
  /** Receives the events of each commit, which includes those of rooms. */
  readonly onCommitted: (committed: readonly Committed[]) => void;
  /** Whether a tenant may use a folder of the machine. */
  readonly permitsProject: (tenantId: string, folder: string) => Promise<boolean>;
  /** Returns the sessions of the other gateways; null if the gateway is alone. */
  readonly remoteSessions: () => RemoteSessions | null;
}

/** Services of sessions, with the hooks that the directory calls and passes to each session. */
export interface DirectoryServices extends SessionServices {
  readonly hooks: SessionHooks;
}
