import { LIMITS } from "../../generated/concordance/limits.ts";
import type {
  KvBatchReceived,
  KvDeleteReceived,
  KvGetReceived,
  KvListReceived,
  KvMethods,
  KvMgetReceived,
  KvNamespacesReceived,
  KvSetReceived,
} from "../../generated/concordance/method-handlers.ts";
import type { StoredEntry, StoredEntryList, StoredEntryPage } from "../../generated/concordance/stored-types.ts";
import type {
  BatchResult,
  DeleteResult,
  Operation as GivenOperation,
  NamespacePage,
  SetOperation,
} from "../../generated/concordance/types.ts";
import { ConcordanceError, notLeader, readTimedOut } from "../errors.ts";
import type { ConcordanceNode } from "../node/node.ts";
import type { Change } from "../store/change.ts";
import type { Operation } from "../store/command.ts";
import type { Applied, KvMachine } from "../store/kv-machine.ts";
import { casConflict } from "./conditions.ts";
import { decodeCursor, encodeCursor } from "./cursor.ts";
import type { LeaderForwarder } from "./leader-forwarder.ts";
import { becomeReadable } from "./reach-state.ts";

/** Reads and writes entries, for both REST and `/stream`. */
export class Entries implements KvMethods<unknown> {
  readonly #node: ConcordanceNode;
  readonly #forwarder: LeaderForwarder;

  constructor(node: ConcordanceNode, forwarder: LeaderForwarder) {
    this.#node = node;
    this.#forwarder = forwarder;
  }

  readonly get = async ({ namespace, key, ...read }: KvGetReceived): Promise<StoredEntry> => {
    const { entry } = await this.#read(read, (machine, now) => {
      const found = machine.get(namespace, key, now);
      return { entry: found, items: found === undefined ? [] : [found] };
    });
    if (entry === undefined) throw new ConcordanceError("NOT_FOUND", "The entry does not exist.");
    return entry;
  };

  readonly list = async ({ namespace, prefix, limit, cursor, ...read }: KvListReceived): Promise<StoredEntryPage> => {
    const after = cursor === undefined ? {} : { after: decodeCursor(cursor) };
    const { items, more, revision } = await this.#read(read, (machine, now) => {
      return { ...machine.list(namespace, { prefix, limit, ...after }, now), revision: machine.revision };
    });
    const fitting = limitPageBytes(items);
    const last = fitting.at(-1);
    const isLast = last === undefined || (!more && fitting.length === items.length);
    return { items: fitting, nextCursor: isLast ? null : encodeCursor(last.key), revision };
  };

  readonly namespaces = async ({ namespace: root, limit, cursor, ...read }: KvNamespacesReceived): Promise<NamespacePage> => {
    const after = cursor === undefined ? undefined : decodeCursor(cursor);
    const { items, more, revision } = await this.#read(read, (machine, now) => {
      return { ...machine.namespaces({ root, after, limit }, now), revision: machine.revision };
    });
    const names = items.map(({ namespace }) => namespace);
    return { items: names, nextCursor: more ? encodeCursor(names.at(-1) ?? "") : null, revision };
  };

  readonly mget = async ({ keys, ...read }: KvMgetReceived): Promise<StoredEntryList> => {
    const { items, revision } = await this.#read(read, (machine, now) => {
      return { items: keys.map(({ namespace, key }) => machine.get(namespace, key, now) ?? null), revision: machine.revision };
    });
    const bytes = items.reduce((sum, item) => sum + (item?.value?.length ?? 0), 0);
    if (bytes > LIMITS.pageBytes) {
      throw new ConcordanceError("TOO_LARGE", `The values of these entries exceed ${LIMITS.pageBytes} bytes. Read fewer entries per call.`);
    }
    return { items, revision };
  };

  readonly set = (params: KvSetReceived): Promise<StoredEntry> => {
    const here = () => {
      const operations = [toSetOperation(params, this.#node.now)];
      return this.#write(operations, params.actor, ({ results }) => results[0]?.change as StoredEntry);
    };
    return this.#forwarder.call("kv/set", params, here, storedEntry);
  };

  readonly delete = (params: KvDeleteReceived): Promise<DeleteResult> => {
    const here = () => {
      const operations = [toStoreOperation({ op: "delete", ...params }, this.#node.now)];
      return this.#write(operations, params.actor, ({ results: [deletion], revision }) => {
        return { deleted: deletion?.deleted === true, version: deletion?.version ?? 0, revision };
      });
    };
    return this.#forwarder.call("kv/delete", params, here, (result) => result as DeleteResult);
  };

  readonly batch = (params: KvBatchReceived): Promise<BatchResult> => {
    const here = () => {
      const now = this.#node.now;
      const operations = params.operations.map((operation) => toStoreOperation(operation, now));
      const resultOf = ({ results, revision }: Applied): BatchResult => ({
        revision,
        results: results.map(({ version, deleted }, at) => {
          const op = params.operations[at]?.op ?? "check";
          return op === "delete" ? { op, version, deleted } : { op, version };
        }),
      });
      return this.#write(operations, params.actor, resultOf, true);
    };
    return this.#forwarder.call("kv/batch", params, here, (result) => result as BatchResult);
  };

  /** @throws ConcordanceError CAS_CONFLICT, and the errors of `ConcordanceNode.write` */
  async #write<Result>(
    operations: readonly Operation[],
    actor: string,
    resultOf: (applied: Applied) => Result,
    isBatch = false,
  ): Promise<Result> {
    const applied = await this.#node.write(operations, actor);
    const { conflict } = applied;
    if (conflict === null) return resultOf(applied);
    throw casConflict(conflict.currentVersion, isBatch ? conflict.operation : undefined);
  }

  /**
   * Reads from this node's state.
   *
   * An entry may have expired by the time of the store while the log has not recorded it yet and an earlier write is still being replicated.
   * A linearizable read that finds such an entry neither returns it nor reports it as missing, but waits until its expiry is in
   * the log.
   *
   * @param look reads from the machine as of a time
   * @throws ConcordanceError NOT_LEADER, NO_LEADER
   */
  async #read<Found extends { readonly items: readonly (Pick<Change, "expiresAt"> | null)[] }>(
    read: Pick<KvGetReceived, "consistency" | "forward">,
    look: (machine: KvMachine, now: number) => Found,
  ): Promise<Found> {
    if (read.consistency === "local") {
      if (!this.#node.isReadable) await becomeReadable(this.#node);
      return look(this.#node.machine, this.#node.nowForReaders);
    }
    await this.#confirm(read);
    const deadline = performance.now() + LIMITS.proposalTimeout;
    for (;;) {
      const found = look(this.#node.machine, 0);
      if (!isAnyExpired(found.items, this.#node.nowForReaders)) return found;
      if (performance.now() > deadline) throw readTimedOut();
      await this.#node.stateChanged();
    }
  }

  /** Confirms that this node's state is up to date. @throws ConcordanceError NOT_LEADER, NO_LEADER */
  async #confirm({ forward }: Pick<KvGetReceived, "forward">): Promise<void> {
    const { isLeader, leaderAddress } = this.#node;
    if (!isLeader && !forward) throw notLeader(leaderAddress);
    await this.#node.confirmRead();
  }
}

function isAnyExpired(items: readonly (Pick<Change, "expiresAt"> | null)[], now: number): boolean {
  return items.some((item) => item !== null && item.expiresAt !== null && item.expiresAt <= now);
}

/** Returns as many entries as fit into a page, at least one. */
function limitPageBytes(items: readonly Change[]): StoredEntry[] {
  const fitting: Change[] = [];
  let bytes = 0;
  for (const item of items) {
    bytes += item.value?.length ?? 0;
    if (bytes > LIMITS.pageBytes && fitting.length > 0) break;
    fitting.push(item);
  }
  return fitting;
}

/** @param now time of the store, from which a time to live counts */
function toStoreOperation(given: GivenOperation, now: number): Operation {
  const { op, namespace, key, cas } = given;
  if (op === "set") return toSetOperation(given, now);
  return op === "check" ? { op, namespace, key, cas } : { op, namespace, key, cas };
}

function toSetOperation({ namespace, key, value, cas, expiresAt, ttlMs }: Omit<SetOperation, "op">, now: number): Operation {
  const at = ttlMs === undefined ? expiresAt : Math.min(now + ttlMs, Number.MAX_SAFE_INTEGER);
  return { op: "set", namespace, key, value: JSON.stringify(value), cas, expiresAt: at };
}

/** Converts an entry received from another node: its value was parsed and must become JSON text again. */
function storedEntry(result: unknown): StoredEntry {
  const entry = result as StoredEntry;
  return { ...entry, value: JSON.stringify(entry.value) };
}
