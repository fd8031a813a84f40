import type { SessionSize, StorageUsage } from "../../../generated/gateway/types.ts";
import { type SessionBytes, type SharedBytes, totalOf } from "../../core/storage/data-folder/folder-sizes.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { type CountedSession, createdBy } from "../../sessions/directory/counted-sessions.ts";
import { PacedRefresh } from "./paced-refresh.ts";
import type { SizeThreads } from "./size-threads.ts";

export interface TenantSizesOptions {
  readonly threads: Pick<SizeThreads, "session" | "shared">;
  readonly workspaces: { isReduced(sessionId: string): boolean };
  readonly closed: AbortSignal;
  readonly now: () => number;
  readonly warn: (fields: object) => undefined;
}

/** Sizes by kind, and of the largest sessions. */
export interface SizeReport extends Pick<StorageUsage, "measuring" | "bytes"> {
  readonly sessions: readonly Pick<SessionSize, "id" | "totalBytes">[];
}

interface Measurement {
  readonly bytes: SessionBytes;
  readonly at: number;
  readonly isReduced: boolean;
}

const MAX_AGE_MS = 24 * 3_600_000;
const EMPTY: SessionBytes = { workspaces: 0, history: 0 };

/** The last measured sizes of a tenant. They are refreshed only while somebody asks. */
export class TenantSizes {
  readonly #tenantId: string;
  readonly #options: TenantSizesOptions;
  readonly #refresh: PacedRefresh;
  readonly #sessions = new Map<string, Measurement>();
  #shared: SharedBytes = { mirrors: 0, caches: 0, other: 0 };

  constructor(tenantId: string, options: TenantSizesOptions) {
    this.#tenantId = tenantId;
    this.#options = options;
    this.#refresh = new PacedRefresh(options.now);
  }

  /** @param userId counts only the sessions of this user; null for the whole tenant */
  async report(all: readonly CountedSession[], userId: string | null, limit: number): Promise<SizeReport> {
    const hasEnded = await this.#refresh.request((isDue) => this.#measure(all, isDue));
    const counted = createdBy(userId, all);
    const bytes = { ...EMPTY, ...(userId === null && this.#shared) };
    const sessions: SizeReport["sessions"][number][] = [];
    for (const { id } of counted) {
      const known = this.#sessions.get(id)?.bytes;
      if (known === undefined) continue;
      bytes.workspaces += known.workspaces;
      bytes.history += known.history;
      sessions.push({ id, totalBytes: totalOf(known) });
    }
    sessions.sort((one, other) => other.totalBytes - one.totalBytes);
    return { measuring: !hasEnded || sessions.length < counted.length, bytes, sessions: sessions.slice(0, limit) };
  }

  /** Stores the size of a session that has just been reduced. */
  reduced(sessionId: string, bytes: SessionBytes): void {
    this.#sessions.set(sessionId, { bytes, at: this.#options.now(), isReduced: true });
  }

  async #measure(all: readonly CountedSession[], isDue: boolean): Promise<void> {
    const { threads, workspaces, closed, now, warn } = this.#options;
    const tenantId = this.#tenantId;
    for (const { id, updatedAt } of isDue ? all : all.filter((session) => !this.#sessions.has(session.id))) {
      await yieldIfBusy();
      if (closed.aborted) return;
      const [known, at, isReduced] = [this.#sessions.get(id), now(), workspaces.isReduced(id)];
      // Terminals and editors write without events, so a size lasts only as long as its session was idle before.
      if (known?.isReduced === isReduced && at - known.at < Math.min(known.at - updatedAt, MAX_AGE_MS)) continue;
      const bytes = await threads.session(tenantId, id).catch((error: unknown) => warn({ tenantId, sessionId: id, error }));
      if (this.#sessions.get(id) === known) this.#sessions.set(id, { bytes: bytes ?? known?.bytes ?? EMPTY, at, isReduced });
    }
    if (!isDue) return;
    for (const deleted of new Set(this.#sessions.keys()).difference(new Set(all.map(({ id }) => id)))) this.#sessions.delete(deleted);
    this.#shared = (await threads.shared(tenantId).catch((error: unknown) => warn({ tenantId, error }))) ?? this.#shared;
  }
}

/** Adds up the reports of several places. Pure. @param reports null for one that is missing */
export function sumOfReports(reports: readonly (SizeReport | null)[], limit: number): SizeReport {
  const bytes: StorageUsage["bytes"] = { ...EMPTY };
  const totals = new Map<string, number>();
  for (const report of reports.filter((one) => one !== null)) {
    for (const [kind, size] of Object.entries(report.bytes) as [keyof typeof bytes, number][]) bytes[kind] = (bytes[kind] ?? 0) + size;
    for (const { id, totalBytes } of report.sessions) totals.set(id, (totals.get(id) ?? 0) + totalBytes);
  }
  const sessions = [...totals].map(([id, totalBytes]) => ({ id, totalBytes })).sort((one, other) => other.totalBytes - one.totalBytes);
  return { measuring: reports.some((report) => report?.measuring ?? true), bytes, sessions: sessions.slice(0, limit) };
}
