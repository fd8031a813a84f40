import type { EventLog } from "../../packages/event-log/event-log.ts";
import type { Catalogues } from "../agents/catalogue.ts";
import type { SandboxPolicy } from "../agents/sandbox/policy/sandbox-policy.ts";
import type { CreditLedger } from "../billing/credit-ledger.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { Logger } from "../core/observability/logger.ts";
import type { Uploads } from "../files/uploads/uploads.ts";
import type { ActiveSession } from "./activity/activity-query.ts";
import type { Provisions } from "./agent/provisions.ts";
import type { Approvers } from "./approvers.ts";
import type { Checkpoints } from "./git/checkpoints.ts";
import type { AgentHosts } from "./hosting/agent-hosts.ts";
import type { Broadcaster } from "./log/broadcaster.ts";
import type { SessionOwners } from "./session-owners.ts";

/** Services that all sessions share. The directory passes this object to each session, whose parts call them. */
export interface SessionServices extends Pick<ModuleContext, "storage" | "gate" | "metrics" | "tracing" | "now"> {
  readonly logger: Logger;
  readonly eventLog: EventLog;
  readonly broadcaster: Broadcaster;
  readonly catalogues: Catalogues;
  readonly sandboxPolicy: Pick<SandboxPolicy, "isolationOf">;
  readonly provisions: Provisions;
  readonly hosts: AgentHosts;
  readonly checkpoints: Pick<Checkpoints, "beforeTurn" | "afterTurn" | "stop">;
  readonly uploads: Uploads;
  readonly credits: Pick<CreditLedger, "forSession" | "releaseOrphans">;
  readonly approvers: Approvers;
  /** Absent for a gateway that is alone. */
  readonly owners?: SessionOwners | undefined;
  /** Called when the activity of a session has changed. */
  readonly onActivity: (tenantId: string, session: ActiveSession) => void;
}
