import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Permission, RetentionPolicy, SessionVisibility } from "../../../../generated/gateway/types.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { textAt } from "../../../core/util/objects.ts";
import { APPROVERS_FORM, type ApproverList, isApproverList } from "../../../sessions/approvers.ts";
import { lastingAccessError } from "../../pairing/device-limits.ts";
import type { KnownEntry } from "../entry-cache.ts";
import { preferencesNamespace, settingsNamespace } from "../namespaces.ts";

/** A setting of the tenant that the gateway itself uses. */
export interface KnownSetting<Value> {
  readonly key: string;
  /** Description of the valid values, for errors. */
  readonly form: string;
  readonly isValid: (value: unknown) => boolean;
  readonly byDefault: Value;
}

/** The part of `TenantConfiguration` that reads entries. */
interface EntryReader {
  read(namespace: string, key: string): Promise<{ readonly entry: KnownEntry | null }>;
}

/** Number of days for which the journal is kept. */
export const RETENTION_DAYS = { key: "journal.retentionDays", ...wholeNumber(30, 3650), byDefault: 400 };

/** Maximum numbers of REST requests that each caller of the tenant can send in a minute, by class. No limit by default. */
export const RATE_LIMITS = { read: rateLimit("read"), write: rateLimit("write"), expensive: rateLimit("expensive") };

/** Maximum total size of the uploaded files of the tenant, in bytes. */
export const FILE_QUOTA: KnownSetting<number> = {
  key: "files.quotaBytes",
  ...wholeNumber(0, Number.MAX_SAFE_INTEGER),
  byDefault: 10 * 1024 ** 3,
};

/** Audience of new sessions that name none. */
export const DEFAULT_VISIBILITY: KnownSetting<SessionVisibility> = {
  key: "sessions.defaultVisibility",
  form: "one of: tenant, private",
  isValid: (value) => value === "tenant" || value === "private",
  byDefault: "tenant",
};

/** People who approve the requests of agents. By default, everybody with `session:write`. */
export const APPROVERS: KnownSetting<ApproverList | null> = {
  key: "sessions.approvers",
  form: APPROVERS_FORM,
  isValid: isApproverList,
  byDefault: null,
};

/** A period of the retention of sessions, with the permission for the same action by hand. */
type RetentionSetting = KnownSetting<number | null> & { readonly permission: Permission };

const NO_PERIOD = { ...wholeNumber(1, LIMITS.retentionDays), byDefault: null };

/** Days after which unused sessions are archived and deleted. Never by default. */
export const SESSION_RETENTION: Record<keyof RetentionPolicy, RetentionSetting> = {
  archiveAfterDays: { key: "retention.archiveAfterDays", permission: "session:archive", ...NO_PERIOD },
  deleteAfterDays: { key: "retention.deleteAfterDays", permission: "session:delete", ...NO_PERIOD },
};

const KNOWN: readonly KnownSetting<unknown>[] = [
  RETENTION_DAYS,
  FILE_QUOTA,
  DEFAULT_VISIBILITY,
  APPROVERS,
  ...Object.values(RATE_LIMITS),
  ...Object.values(SESSION_RETENTION),
];

/**
 * Checks the new value of an entry, if it is a setting that the gateway uses. All other entries can have any value.
 *
 * @throws GatewayError INVALID_MESSAGE
 */
export function checkSetting(tenantId: string, namespace: string, key: string, value: unknown): void {
  const setting = KNOWN.find((known) => known.key === key);
  if (setting === undefined || namespace !== settingsNamespace(tenantId) || setting.isValid(value)) return;
  throw new GatewayError("INVALID_MESSAGE", `The setting ${key} must be ${setting.form}.`);
}

/** Returns the period of retention that an entry holds; undefined for all other entries. */
export function retentionSetting(tenantId: string, namespace: string, key: string): RetentionSetting | undefined {
  return Object.values(SESSION_RETENTION).find((setting) => setting.key === key && namespace === settingsNamespace(tenantId));
}

/** Checks that a caller may set an entry by which the gateway acts later. @throws GatewayError FORBIDDEN */
export function requireSetting(
  membership: Membership,
  { namespace, key, value }: { namespace: string; key: string; value?: unknown },
): void {
  const isNotifications = key === "notifications" && namespace === preferencesNamespace(membership.tenantId, membership.userId);
  if (isNotifications && membership.pairedDeviceId !== undefined && textAt(value, "webhookUrl") !== "") throw lastingAccessError();
  const setting = retentionSetting(membership.tenantId, namespace, key);
  if (setting === undefined) return;
  const reason = "Retention affects the sessions of all members, also private ones. ";
  requirePermission(membership, setting.permission, reason);
  requirePermission(membership.member, "session:manage", reason);
}

/** Reads a setting. @throws GatewayError CONFIG_UNAVAILABLE */
export async function readSetting<Value>(tenant: EntryReader, tenantId: string, setting: KnownSetting<Value>): Promise<Value> {
  const { entry } = await tenant.read(settingsNamespace(tenantId), setting.key);
  // A version without this check may have stored another value.
  return setting.isValid(entry?.value) ? (entry?.value as Value) : setting.byDefault;
}

function rateLimit(requestClass: string): KnownSetting<number | null> {
  return { key: `rateLimits.${requestClass}`, ...wholeNumber(1, 999_999_999), byDefault: null };
}

function wholeNumber(min: number, max: number): Pick<KnownSetting<number>, "form" | "isValid"> & { readonly min: number } {
  const isValid = (value: unknown) => typeof value === "number" && Number.isInteger(value) && value >= min && value <= max;
  return { min, form: `a whole number from ${min} to ${max}`, isValid };
}
