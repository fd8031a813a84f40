import type { Change } from "#concordance-client";
import { type Actor, BY_GATEWAY, byUser, type EntryDraft, eventEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { isRecord } from "../../core/util/is-record.ts";

/** Kinds of data with their own entries. */
type ChangeKind = "setting" | "project" | "skill" | "device" | "credential" | "room" | "configuration";

/** State of an entry without its texts; null if there is none. */
export type AuditedValue = Readonly<Record<string, unknown>> | null;

/** Originators in the store that are not users: of entries that have expired, and of those that the gateway removes with a session. */
const NOT_USERS: readonly string[] = ["concordance", "gateway"];
/** Namespaces of indexes, of markers for concurrent changes, and of times of use. Their entries say nothing about a change. */
const BOOKKEEPING = /^(projects|skills|user:[^/]+\/devices|.*\/document|credentials\/uses)$/;
/** Kinds of data whose entries have the key as their name. */
const KINDS_NAMED_BY_KEY: Readonly<Record<string, ChangeKind>> = { settings: "setting", credentials: "credential", rooms: "room" };
/** Records, with the key of their only entry that users see. */
const RECORDS: readonly [kind: ChangeKind, namespace: RegExp, key: string][] = [
  ["project", /^projects\/[^/]+$/, "project"],
  ["skill", /^skills\/[^/]+$/, "skill"],
  ["device", /^user:[^/]+\/devices\/[^/]+$/, "device"],
];
/** Fields of records that say nothing about a change. */
const FIXED_FIELDS: readonly string[] = ["id", "createdAt", "createdBy", "updatedAt", "incarnation"];

/** A change as it is recorded. */
export interface RecordedChange {
  readonly change: Change;
  readonly kind: ChangeKind;
  /** Path of the resource. */
  readonly subject: string;
  readonly after: AuditedValue;
}

/** Returns what is recorded of a change; null if it needs no entry. Pure. @param root namespace of the tenant */
export function recordedChange(root: string, change: Change): RecordedChange | null {
  const { namespace, key, op, value } = change;
  const place = namespace.slice(root.length + 1);
  if (BOOKKEEPING.test(place)) return null;
  // The gateway itself only re-encrypts credentials. The rotation of the key has its own entry.
  if (place === "credentials" && op === "set" && change.updatedBy === "gateway") return null;
  const record = RECORDS.find(([, pattern, name]) => pattern.test(place) && name === key);
  const kind = record?.[0] ?? KINDS_NAMED_BY_KEY[place] ?? "configuration";
  const subject = record === undefined ? `${resourcePath(place)}/${key}` : resourcePath(place);
  const fields = (record !== undefined || kind === "room") && isRecord(value) ? value : { value };
  if (op !== "set") return { change, kind, subject, after: null };
  // Not even the length of a credential is recorded.
  return { change, kind, subject, after: kind === "credential" ? {} : withoutTexts(fields) };
}

/**
 * Returns the statement that records a change.
 *
 * @param actor who made it; null if only the store knows
 * @param before state before the change; undefined if it is unknown
 */
export function changeEntry(
  { change, kind, subject, after }: RecordedChange,
  actor: Actor | null,
  before: AuditedValue | undefined,
): Statement {
  const { op, version, revision, updatedBy, updatedAt } = change;
  const byStore = NOT_USERS.includes(updatedBy) ? BY_GATEWAY : byUser(updatedBy);
  const draft = {
    type: `${kind}.${op === "set" ? "changed" : "deleted"}`,
    subject,
    data: { version, revision },
    before: before === undefined ? (version === 1 ? null : {}) : before,
    after,
  } as EntryDraft;
  return eventEntry(actor ?? byStore, draft, updatedAt);
}

/** Returns the numbers and truth values among fields. Others can be texts and secrets, so only their length is recorded. */
function withoutTexts(fields: Readonly<Record<string, unknown>>): AuditedValue {
  const shown = Object.entries(fields).filter(([name, value]) => value !== undefined && !FIXED_FIELDS.includes(name));
  return Object.fromEntries(
    shown.map(([name, value]) => {
      if (typeof value === "number" || typeof value === "boolean" || value === null) return [name, value];
      return [`${name}Length`, typeof value === "string" ? value.length : JSON.stringify(value).length];
    }),
  );
}

/** Returns a namespace as the path of its resource. */
function resourcePath(place: string): string {
  const path = place.replace(/^user:/, "members/");
  try {
    return decodeURIComponent(path);
  } catch {
    // The ID of a user that is not valid Unicode.
    return path;
  }
}
