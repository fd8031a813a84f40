import type { Handlers } from "../../../generated/gateway/handlers.ts";
import type { Operations } from "../../../generated/gateway/operations.ts";
import type { Holding } from "../../../generated/gateway/types.ts";
import type { Config } from "../config/environment.ts";
import type { JobDefinition } from "../jobs/job.ts";
import type { ReaderDefinition } from "../jobs/journal-readers.ts";
import type { Logger } from "../observability/logger.ts";
import type { Metrics } from "../observability/metrics.ts";
import type { Tracing } from "../observability/tracing.ts";
import type { PlatformDatabase } from "../platform/platform-database.ts";
import type { TenantGate } from "../platform/tenant-gate.ts";
import type { EncryptionKeys } from "../security/encryption-keys.ts";
import type { SealedSecrets } from "../security/sealed-secrets.ts";
import type { Actor } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import type { FaultListener } from "../storage/thread-client.ts";
import type { Gateways } from "../util/gateways.ts";

/** Dependencies that every module receives. */
export interface ModuleContext {
  readonly config: Config;
  /** The gateway's own version. */
  readonly version: string;
  readonly storage: Storage;
  readonly platform: PlatformDatabase;
  readonly gate: TenantGate;
  readonly gateways: Gateways;
  readonly encryptionKeys: EncryptionKeys;
  readonly secrets: SealedSecrets;
  readonly metrics: Metrics;
  readonly tracing: Tracing;
  /** Child logger whose lines name the module. */
  readonly logger: Logger;
  /** Reports a failed storage operation. */
  readonly onFault: FaultListener;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
  /** Waits for work that commits, unless other gateways have taken over from this one, which then commits nothing more. */
  readonly unlessFenced: (committing: Promise<unknown>) => Promise<unknown>;
  /** All modules, in the order of `app/modules.ts`. Empty until the last one is created. */
  readonly modules: readonly NamedModule[];
}

/**
 * Declarations by which a feature takes part in the gateway. A module is a function of its context and of one object with the modules
 * that it needs. It returns `{ … } satisfies Module`, beside its services for other modules. Hooks run in the order of `app/modules.ts`.
 */
export interface Module {
  /** Handlers of groups of REST endpoints. `app/modules.ts` checks that every group has one, and the type of their calls. */
  readonly operations?: Partial<Operations<never>>;
  /** Handlers of groups of messages on `/ws`. */
  readonly messages?: Partial<Handlers<never>>;
  readonly jobs?: readonly JobDefinition<unknown>[];
  readonly readers?: readonly ReaderDefinition[];
  /** Columns that a key rotation encrypts again. */
  readonly encryptedColumns?: readonly EncryptedColumn[];
  /** Columns with the names that the audit log shows for resources. */
  readonly auditNames?: readonly AuditName[];
  /** Removes the data of a stopped tenant that is outside of its folder. Its registry still exists. One gateway runs it. */
  readonly purge?: PurgeStep;
  /** Returns the checks that `/ready` makes for this module. */
  dependencies?(): readonly Dependency[];
  /** Lists the resources that need others. Those cannot be deleted meanwhile. */
  dependents?(tenantId: string): Promise<readonly Dependent[]>;
  /** Lists what acts in a member's name. */
  holdingsOf?(tenantId: string, userId: string): Promise<readonly Holding[]>;
  /**
   * Returns statements for the transaction that removes a member. Store holdings with `transactAsMember`, so that it misses none.
   *
   * @param successor member who gets what is transferred
   */
  onMemberRemoval?(tenantId: string, userId: string, actor: Actor, successor: string | null): Promise<readonly Statement[]>;
  /**
   * Deletes the personal data of a former member, and returns the statements for that in the registry. Runs in a job. Also runs for a current
   * member whose account passes to the owner of its unconfirmed address.
   */
  onMemberErasure?(tenantId: string, userId: string): Promise<readonly Statement[]>;
  /** Removes old data, once a day. Must log its failures instead of rejecting. */
  sweep?(tenantIds: readonly string[]): Promise<void>;
  /** Like `sweep`, for `Layout.files`. If each gateway has its own folder, each one runs it, also at its start. */
  sweepFolder?(tenantIds: readonly string[]): Promise<void>;

  /** Runs before the gateway serves requests. */
  start?(): Promise<void>;
  /** Ends the work that starts turns. Runs at shutdown before sessions close, concurrently for all modules. */
  stop?(): Promise<unknown>;
  /** Stores what is left. Runs after sessions and connections have closed and before storage does, concurrently for all modules. */
  close?(): Promise<unknown>;

  /** Lists the tenants that need `startTenant` after a start, from `Storage.tenantsWhere`. All tenants by default. */
  tenantsToStart?(): Promise<readonly string[]>;
  /** Continues the work of a tenant after a start, and when an operator resumes it. Like the next two, it may run twice in a row. */
  startTenant?(tenantId: string): Promise<void>;
  /** Ends the work that starts turns in a tenant, before its sessions close. The gate rejects the tenant already. */
  stopTenant?(tenantId: string): Promise<void>;
  /** Ends the remaining work of a tenant and closes its files, after its sessions have closed. */
  closeTenant?(tenantId: string): Promise<void>;
}

/** A module as `app/modules.ts` lists it. */
export interface NamedModule extends Omit<Module, "operations" | "messages"> {
  /** Identifies the module in the log and in errors. */
  readonly name: string;
}

/** A resource that fails without others. */
export interface Dependent {
  readonly kind: "automation" | "integration" | "project" | "repository" | "room";
  /** Null if it is private. */
  readonly name: string | null;
  /** IDs of the needed resources, by kind. */
  readonly needs: Partial<Record<"agent" | "project" | "repository", readonly (string | undefined)[]>>;
}

/** A column with encrypted secrets in the registry of each tenant. */
export interface EncryptedColumn {
  /** Add a new table here. The compiler then requires it in the check of keys with which a gateway joins its cluster. */
  readonly table: "automations" | "integrations" | "mcp_servers" | "personal_credentials" | "sign_in_providers" | "webhooks";
  readonly column: string;
  /** Path of the resources in the table. Their names follow it. */
  readonly path: string;
  /** Column with the names. */
  readonly names: string;
}

/** A table of the registry with names for the audit log. */
export interface AuditName {
  /** Part of a subject or actor that precedes the ID, for example `webhooks/`. */
  readonly prefix: string;
  readonly table: string;
  /** Column with the ID. */
  readonly id: string;
  /** Column or expression with the name. */
  readonly name: string;
}

/** A step of a purge. It runs again if it fails, or if the gateway is killed before its end is stored. */
export interface PurgeStep {
  /** Stored with the progress of a purge, so it must not change. */
  readonly name: string;
  run(tenantId: string): Promise<void>;
}

/** A dependency of the gateway. `check` rejects if it is unavailable; the message of a `GatewayError` is shown to the caller. */
export interface Dependency {
  readonly name: string;
  readonly required: boolean;
  readonly check: () => Promise<unknown>;
}
