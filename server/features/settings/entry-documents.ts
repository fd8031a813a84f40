import type { Entry, EntryAddress, Operation } from "#concordance-client";
import { LIMITS } from "../../../generated/concordance/limits.ts";
import { LIMITS as GATEWAY_LIMITS } from "../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { hashVersion } from "../../core/request/etag.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { checkPreconditions, hasPreconditions, type Preconditions, retryOnConflict } from "../../core/request/resource.ts";
import { escapePointer } from "../../core/util/escaping.ts";
import type { TenantConfiguration } from "./tenant-configuration.ts";

/** All entries of a namespace, as one object. */
export interface EntryDocument {
  readonly values: Record<string, unknown>;
  /** Derived from all keys and versions. */
  readonly version: string;
}

const { pattern, minLength, maxBytes } = SCALARS.ConfigKey;
const KEY = new RegExp(pattern);
/** Entry that every change of the whole document writes, to detect concurrent changes. Lies below the document's namespace, so it is not listed. */
const GUARD = { below: "document", key: "changed" } as const;

/**
 * Reads a namespace.
 *
 * @param tenant see `ConfigStore.existing`
 * @throws GatewayError CONFIG_UNAVAILABLE; MESSAGE_TOO_LARGE beyond `listBytes`
 */
export async function readDocument(tenant: TenantConfiguration | null, namespace: string): Promise<EntryDocument> {
  return documentOf(tenant === null ? [] : (await tenant.contents(namespace, GATEWAY_LIMITS.listBytes)).entries);
}

/**
 * Converts a patch of a document to store operations. A null value deletes its key.
 *
 * @param patch new values by key
 * @param at JSON Pointer to the patch in the request
 * @param max maximum number of keys
 * @throws GatewayError INVALID_MESSAGE
 */
export function patchOperations(
  namespace: string,
  patch: Readonly<Record<string, unknown>>,
  at: string,
  max: number,
): Exclude<Operation, { op: "check" }>[] {
  const entries = Object.entries(patch);
  if (entries.length > max) throw invalidField(at, `must have at most ${max} keys`);
  return entries.map(([key, value]) => {
    if (key.length < minLength || Buffer.byteLength(key) > maxBytes || !KEY.test(key)) {
      throw invalidField(`${at}/${escapePointer(key)}`, `must have a key of 1 to ${maxBytes} bytes without control characters`);
    }
    return value === null ? { op: "delete", namespace, key } : { op: "set", namespace, key, value };
  });
}

/**
 * Changes a document atomically.
 *
 * Preconditions detect another change of the whole, of an entry that is written, and of as many of the others as fit into one batch of
 * the store. They miss a new entry that `config/*` adds meanwhile, unless it is written here.
 *
 * @throws GatewayError VERSION_CONFLICT, PRECONDITION_FAILED, INVALID_MESSAGE, CONFIG_UNAVAILABLE
 */
export async function patchDocument(
  tenant: TenantConfiguration,
  namespace: string,
  operations: readonly Exclude<Operation, { op: "check" }>[],
  actor: string,
  preconditions: Preconditions,
): Promise<EntryDocument> {
  const guard = { namespace: `${namespace}/${GUARD.below}`, key: GUARD.key };
  await retryOnConflict(async () => {
    const steps = hasPreconditions(preconditions) ? await conditional(tenant, namespace, operations, guard, preconditions) : operations;
    if (operations.length > 0) await tenant.batch(withGuard(steps, guard), actor);
  });
  return readDocument(tenant, namespace);
}

/** Removes all entries of a document, and its guard. */
export async function clearDocument(tenant: TenantConfiguration, namespace: string, actor: string): Promise<void> {
  for (const each of [namespace, `${namespace}/${GUARD.below}`]) await tenant.clear(each, actor);
}

async function conditional(
  tenant: TenantConfiguration,
  namespace: string,
  operations: readonly Exclude<Operation, { op: "check" }>[],
  guard: EntryAddress,
  preconditions: Preconditions,
): Promise<readonly Operation[]> {
  // Read the guard first: a later change either shows in the document that is read next, or changes the guard.
  const [changed] = await tenant.readNow([guard]);
  const { entries } = await tenant.contents(namespace, GATEWAY_LIMITS.listBytes);
  checkPreconditions(preconditions, documentOf(entries).version, "document");
  const versions = new Map(entries.map(({ key, version }) => [key, version]));
  const writes = operations.map((operation) => ({ ...operation, cas: versions.get(operation.key) ?? 0 }));
  for (const { key } of operations) versions.delete(key);
  const unchanged = { op: "set" as const, ...guard, value: null, cas: changed?.version ?? 0 };
  const checks = [...versions].map(([key, cas]) => ({ op: "check" as const, namespace, key, cas }));
  return [unchanged, ...checks.slice(0, LIMITS.batchOperations - writes.length - 1), ...writes];
}

/** Adds an operation that writes the guard. */
function withGuard(operations: readonly Operation[], guard: EntryAddress): readonly Operation[] {
  const isThere = operations.some(({ namespace, key }) => namespace === guard.namespace && key === guard.key);
  return isThere ? operations : [...operations, { op: "set", ...guard, value: null }];
}

function documentOf(entries: readonly Entry[]): EntryDocument {
  const version = hashVersion(entries.map(({ key, version }) => [key, version]));
  // Do not assign properties: a key may be `__proto__`.
  return { values: Object.fromEntries(entries.map(({ key, value }) => [key, value])), version };
}
