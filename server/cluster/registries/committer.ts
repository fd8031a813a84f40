import type { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import type { ChangeEntry, ChangeLog, StoredChange } from "../change-log.ts";
import { type Database, leftCluster, type Prepared, type Query, violates } from "../database/database.ts";
import { WRITER } from "../database/tables/core.ts";
import type { LocalDisk } from "../disk/local-disk.ts";
import type { Fence } from "../fence.ts";
import { StatementCalls, type StatementResult, type StoredOutcome, toSqliteResults } from "./statement-calls.ts";

/** A part of a commit, which fails without affecting the others: a transaction, an entry for all gateways, or both. */
export interface CommitPart {
  readonly scope?: string;
  readonly statements?: readonly Statement[];
  readonly entry?: ChangeEntry;
}

/** The last arguments of the function `commit_changes`. With null, it does nothing. */
export type CommitArguments = readonly [serial: number, batch: string | null, texts: string];

/** Runs a statement that returns the `result` of `commit_changes`, or no row if the gateway is gone. */
export type Write = (query: Query, commit: CommitArguments, isRepeated: boolean) => Promise<{ result: string | null }[]>;

export interface CommitterOptions {
  readonly id: string;
  readonly database: Database;
  readonly fence: Fence;
  readonly changes: ChangeLog;
  /** Transactions fail while it is full, as on a single gateway, because most are followed by events or files. */
  readonly disk: Pick<LocalDisk, "check">;
}

/** The response of `commit_changes`. */
interface CommitResult {
  /** Number of the row in `changes`; null if no entry was added. */
  readonly number: number | null;
  readonly outcomes: readonly StoredOutcome[];
}

type Outcome = StatementResult[] | StorageError;

interface PendingPart extends PromiseWithResolvers<StatementResult[]> {
  readonly part: CommitPart;
}

/** Maximum number of transactions in a commit. Each is a subtransaction, and more than 64 of them slow down all readers of the server. */
const MAX_PARTS = 60;

const COMMIT: Prepared = {
  name: "commit changes",
  text: `WITH ${WRITER} SELECT commit_changes($1, 'transactions', $2, $3, $4) AS result FROM writer`,
};

/** Commits the transactions and entries of this gateway: fenced, in their order, and once, however often a response is lost. */
export class Committer {
  readonly #options: CommitterOptions;
  readonly #sending = new CoalescedTask(async () => {
    while (this.#pending.length > 0) {
      if (this.#pending.some(isTransaction)) await this.#options.disk.check().catch((error: unknown) => this.#rejectTransactions(error));
      if (this.#pending.length > 0) await this.#send(this.#pending.splice(0, MAX_PARTS));
    }
  });
  #pending: PendingPart[] = [];
  /** The parts of the running commit. */
  #sent: readonly PendingPart[] = [];
  #serial = 0;
  #isClosed = false;

  constructor(options: CommitterOptions) {
    this.#options = options;
    options.fence.onClose(() => this.close());
  }

  /**
   * Commits a part together with the others of this event-loop tick. If it has an entry, this gateway has then applied that and all earlier
   * ones. Waits for as long as PostgreSQL is unreachable.
   */
  commit(part: CommitPart): Promise<StatementResult[]> {
    if (this.#isClosed) return Promise.reject(leftCluster());
    const pending = { part, ...Promise.withResolvers<StatementResult[]>() };
    if (this.#pending.push(pending) === 1) setImmediate(() => void this.#sending.run());
    return pending.promise;
  }

  /**
   * Commits parts by a statement that also writes events. Their entries may be applied later. Calls with parts must not overlap.
   *
   * @throws StorageError `away` if this gateway is gone
   */
  async commitWith(parts: readonly CommitPart[], write: Write): Promise<Outcome[]> {
    const { outcomes, row } = await this.#write(parts, write);
    if (row !== null) this.#options.changes.spreadSoon(row);
    return outcomes;
  }

  /** Rejects everything that waits. */
  close(): void {
    this.#isClosed = true;
    for (const { reject } of [...this.#sent, ...this.#pending.splice(0)]) reject(leftCluster());
  }

  #rejectTransactions(error: unknown): void {
    for (const { reject } of this.#pending.filter(isTransaction)) reject(error);
    this.#pending = this.#pending.filter((pending) => !isTransaction(pending));
  }

  async #send(pending: readonly PendingPart[]): Promise<void> {
    const { id, changes } = this.#options;
    this.#sent = pending;
    try {
      const parts = pending.map(({ part }) => part);
      const { outcomes, row } = await this.#write(parts, (query, commit) => query(COMMIT, [id, ...commit]));
      const applied = row === null ? null : changes.spread(row);
      for (const [index, { part, resolve, reject }] of pending.entries()) {
        const outcome = outcomes[index] as Outcome;
        if (outcome instanceof Error) reject(outcome);
        else if (applied === null || part.entry === undefined) resolve(outcome);
        else applied.then(() => resolve(outcome), reject);
      }
    } catch (error) {
      for (const { reject } of pending) reject(error);
    }
    this.#sent = [];
  }

  async #write(parts: readonly CommitPart[], write: Write): Promise<{ outcomes: Outcome[]; row: StoredChange | null }> {
    const { id, database, fence } = this.#options;
    const serial = ++this.#serial;
    const calls = new StatementCalls();
    // An entry is sent as text, because `jsonb` rejects NUL.
    const sent = parts.map(({ scope, statements = [], entry }) => ({
      scope,
      calls: calls.add(scope ?? "", statements),
      entry: JSON.stringify(entry),
    }));
    const scopes = [...new Set(parts.flatMap(({ scope }) => scope ?? []))].sort();
    const commit = [serial, parts.length === 0 ? null : JSON.stringify({ scopes, parts: sent }), calls.texts] as const;
    const attempt = (query: Query, isRepeated: boolean): ReturnType<Write> =>
      write(query, commit, isRepeated).catch((error: unknown) => {
        // A reader has taken the number for a gap.
        if (violates(error, "changes_pkey")) return attempt(query, isRepeated);
        throw error;
      });
    const [answer] = await database.persist(attempt);
    if (answer === undefined) {
      fence.close();
      throw leftCluster();
    }
    if (answer.result === null) return { outcomes: [], row: null };
    const { number, outcomes } = JSON.parse(answer.result) as CommitResult;
    const entries = sent.flatMap(({ entry }, index) => (Array.isArray(outcomes[index]) ? (entry ?? []) : []));
    return {
      outcomes: outcomes.map((outcome, index) => toSqliteResults(outcome, parts[index]?.scope ?? "")),
      row: number === null ? null : { number, gateway: id, serial, body: `[${entries.join(",")}]` },
    };
  }
}

function isTransaction({ part }: PendingPart): boolean {
  return part.scope !== undefined;
}
