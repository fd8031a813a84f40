import { type Change, CompactedError } from "#concordance-client";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { percentDecoded } from "../../../packages/strings/percent-decoding.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { type Actor, BY_GATEWAY, byUser, type EntryDraft, eventEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { isRecord } from "../../core/util/objects.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { ChangeRecorder, ChangeSource, StoredChange } from "../settings/store-connection.ts";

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

export type ConfigurationRecorderOptions = Pick<ModuleContext, "storage" | "logger">;

/** State of an entry after its latest recorded change. */
interface KnownState {
  readonly version: number;
  readonly after: AuditedValue;
}

/**
 * Records changes in the configuration store in the journals of tenants. The position in the store is part of the same transaction, so
 * that each change is recorded exactly once, also if it was made while the gateway was not running, or if several gateways try at once.
 */
export class ConfigurationRecorder implements ChangeRecorder {
  readonly #options: ConfigurationRecorderOptions;
  readonly #running = new SerialQueue();
  /** Tenants that wait for their turn. What changes until then is recorded with it. */
  readonly #waiting = new Set<string>();

  constructor(options: ConfigurationRecorderOptions) {
    this.#options = options;
  }

  record(source: ChangeSource): void {
    const { tenantId } = source;
    if (this.#waiting.has(tenantId)) return;
    this.#waiting.add(tenantId);
    this.#running
      .run(tenantId, () => {
        this.#waiting.delete(tenantId);
        return this.#catchUp(source);
      })
      .catch((error: unknown) => {
        // The next change, or the next start, continues at the same position.
        this.#options.logger.warn({ tenantId, error }, "failed to record changes of the configuration in the journal");
      });
  }

  async #catchUp(source: ChangeSource): Promise<void> {
    const { tenantId } = source;
    const { clusterId, revision } = await source.position();
    let position = await this.#position(tenantId, clusterId, revision);
    while (position < revision) {
      const { entries, reached } = await this.#next(source, position);
      const move: Statement = {
        sql: "UPDATE journal_sources SET position = ? WHERE id = ? AND position = ?",
        params: [reached, clusterId, position],
        expectChanges: 1,
      };
      try {
        await this.#options.storage.transact({ kind: "registry", tenantId }, [move, ...entries]);
        position = reached;
      } catch (error) {
        if (!isConditionFailure(error)) throw error;
        // Another gateway was faster.
        position = await this.#position(tenantId, clusterId, revision);
      }
    }
  }

  /** Returns the revision up to which the journal has the changes of a store. */
  async #position(tenantId: string, clusterId: string, revision: number): Promise<number> {
    const registry = { kind: "registry", tenantId } as const;
    const { storage } = this.#options;
    const read = async () => {
      const [row] = await storage.query<{ position: number }>(registry, "SELECT position FROM journal_sources WHERE id = ?", [clusterId]);
      return row?.position;
    };
    const known = await read();
    if (known !== undefined) return known;
    // After the first store, another one is a restored backup, whose earlier changes are recorded already.
    const sql =
      "INSERT OR IGNORE INTO journal_sources SELECT ?, CASE WHEN EXISTS (SELECT 1 FROM journal_sources) THEN CAST(? AS BIGINT) ELSE 0 END";
    await storage.transact(registry, [{ sql, params: [clusterId, revision] }]);
    return (await read()) ?? 0;
  }

  /** Returns the entries of the next changes. If some were removed from the store before they were recorded, an entry says so. */
  async #next(source: ChangeSource, position: number): Promise<{ entries: Statement[]; reached: number }> {
    try {
      const { changes, revision } = await source.read(position);
      return { entries: await this.#entriesOf(source, changes), reached: revision };
    } catch (error) {
      if (!(error instanceof CompactedError)) throw error;
      const data = { afterRevision: position, untilRevision: error.compactedTo };
      const entry = eventEntry(BY_GATEWAY, { type: "configuration.skipped", subject: "configuration", data, before: null, after: null });
      return { entries: position === 0 ? [] : [entry], reached: error.compactedTo };
    }
  }

  async #entriesOf(source: ChangeSource, changes: readonly StoredChange[]): Promise<Statement[]> {
    const recorded = changes.flatMap((change) => recordedChange(source.namespace, change) ?? []);
    const states = await this.#statesOf(
      source.tenantId,
      recorded.map(({ subject }) => subject),
    );
    const entries: Statement[] = [];
    for (const each of recorded) {
      const { subject, change, after } = each;
      const known = states.get(subject);
      // After a gap in the store's changes, the state before the change is unknown.
      const before = known?.version === change.version - 1 ? known.after : undefined;
      entries.push(changeEntry(each, await source.actorOf(change), before));
      states.set(subject, { version: change.version, after });
    }
    return entries;
  }

  /** Returns the states after the latest recorded changes. The store itself does not keep earlier ones. */
  async #statesOf(tenantId: string, subjects: readonly string[]): Promise<Map<string, KnownState>> {
    const sql = `SELECT subject, CAST(data ->> 'version' AS BIGINT) AS version, change ->> 'after' AS after FROM journal WHERE sequence IN (
      SELECT DISTINCT (SELECT max(sequence) FROM journal WHERE subject = wanted.value) FROM json_each(?) AS wanted)`;
    const registry = { kind: "registry", tenantId } as const;
    const rows = await this.#options.storage.query<{ subject: string; version: number; after: string | null }>(registry, sql, [
      JSON.stringify(subjects),
    ]);
    const stateOf = (after: string | null) => (after === null ? null : (parseExact(after) as AuditedValue));
    return new Map(rows.map(({ subject, version, after }) => [subject, { version, after: stateOf(after) }]));
  }
}

/** Kinds of data with their own entries. */
type ChangeKind = "setting" | "project" | "skill" | "device" | "credential" | "room" | "configuration";

/** State of an entry without its texts; null if there is none. */
type AuditedValue = Readonly<Record<string, unknown>> | null;

/** A change as it is recorded. */
interface RecordedChange {
  readonly change: Change;
  readonly kind: ChangeKind;
  /** Path of the resource. */
  readonly subject: string;
  readonly after: AuditedValue;
}

/** Returns what is recorded of a change; null if it needs no entry. Pure. @param root namespace of the tenant */
function recordedChange(root: string, change: Change): RecordedChange | null {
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
function changeEntry({ change, kind, subject, after }: RecordedChange, actor: Actor | null, before: AuditedValue | undefined): Statement {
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
      if (typeof value === "number" || typeof value === "bigint" || typeof value === "boolean" || value === null) return [name, value];
      return [`${name}Length`, typeof value === "string" ? value.length : JSON.stringify(value).length];
    }),
  );
}

/** Returns a namespace as the path of its resource. */
function resourcePath(place: string): string {
  return percentDecoded(place.replace(/^user:/, "members/"));
}
