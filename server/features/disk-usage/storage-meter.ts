import { setTimeout as delay } from "node:timers/promises";
import { LRUCache } from "lru-cache";
import type { StorageOverview } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { type SessionBytes, totalOf } from "../../core/storage/data-folder/folder-sizes.ts";
import { cached } from "../../core/util/cached.ts";
import { isResponsible } from "../../core/util/gateways.ts";
import { countedSessions, createdBy } from "../../sessions/directory/counted-sessions.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { onEachDisk } from "./each-disk.ts";
import { PacedRefresh } from "./paced-refresh.ts";
import { type SizeReport, sumOfReports, TenantSizes, type TenantSizesOptions } from "./tenant-sizes.ts";

interface StorageMeterOptions extends TenantSizesOptions, Pick<ModuleContext, "storage" | "gateways">, Pick<SessionParts, "directory"> {}

/** See `TenantSizes.report`. */
interface ReportRequest {
  readonly tenantId: string;
  readonly userId: string | null;
  readonly limit: number;
}

type Overview = Omit<StorageOverview, "disk">;

/** Number of tenants whose sessions' sizes are remembered. */
const MAX_TENANTS = 1000;
const REPEAT_MS = 250;

/** The sizes of all tenants. In a cluster, one gateway measures each folder, so that all give the same answers. */
export class StorageMeter {
  readonly report: (request: ReportRequest) => Promise<SizeReport>;
  readonly overview: (request: { readonly limit: number }) => Promise<Overview>;
  /** See `TenantSizes.reduced`. */
  readonly reduced: (request: SessionKey & { readonly bytes: SessionBytes }) => Promise<void>;
  readonly #options: StorageMeterOptions;
  readonly #tenants = new LRUCache<string, TenantSizes>({ max: MAX_TENANTS });
  readonly #totals = new Map<string, number>();
  readonly #onDisks: (request: ReportRequest) => Promise<(SizeReport | null)[]>;
  readonly #refresh: PacedRefresh;

  constructor(options: StorageMeterOptions) {
    this.#options = options;
    this.#refresh = new PacedRefresh(options.now);
    this.report = this.#onOneGateway("storage.report", (request) => this.#report(request));
    this.overview = this.#onOneGateway("storage.overview", ({ limit }) => this.#overview(limit));
    const reduced: StorageMeter["reduced"] = async ({ tenantId, sessionId, bytes }) =>
      this.#tenants.get(tenantId)?.reduced(sessionId, bytes);
    this.reduced = this.#onOneGateway("storage.reduced", reduced, options.storage.files.onThisDisk(options.gateways));
    this.#onDisks = onEachDisk(options, "storage.disk-report", (request: ReportRequest) => this.#onThisDisk(request));
  }

  async #onThisDisk({ tenantId, userId }: ReportRequest): Promise<SizeReport> {
    const { storage } = this.#options;
    const sizes = await cached(this.#tenants, tenantId, () => new TenantSizes(tenantId, this.#options));
    const local = await storage.files.sessions.withLocalFolder(await countedSessions(storage, tenantId));
    // The limit applies to the sums of all disks.
    return sizes.report(local, userId, local.length);
  }

  async #inStore({ tenantId, userId }: ReportRequest): Promise<SizeReport> {
    const { storage } = this.#options;
    const sessions = await storage.files.sessions.sizes(tenantId, createdBy(userId, await countedSessions(storage, tenantId)));
    const history = sessions.reduce((sum, { totalBytes }) => sum + totalBytes, 0);
    return { measuring: false, bytes: { workspaces: 0, history }, sessions };
  }

  async #report(request: ReportRequest): Promise<SizeReport> {
    const { tenantId, userId, limit } = request;
    const report = sumOfReports((await Promise.all([this.#onDisks(request), this.#inStore(request)])).flat(), limit);
    if (userId === null) this.#totals.set(tenantId, totalOf(report.bytes));
    return report;
  }

  async #overview(limit: number): Promise<Overview> {
    const { directory, warn } = this.#options;
    const ids = await directory.storedTenants();
    const hasEnded = await this.#refresh.request(async (isDue) => {
      for (const tenantId of ids) {
        if (isDue || !this.#totals.has(tenantId)) await this.#complete(tenantId).catch((error: unknown) => warn({ tenantId, error }));
      }
    });
    const tenants = ids.map((id) => ({ id, totalBytes: this.#totals.get(id) ?? 0 }));
    return { measuring: !hasEnded, tenants: tenants.sort((one, other) => other.totalBytes - one.totalBytes).slice(0, limit) };
  }

  /** Resolves when a tenant is measured. Its total grows meanwhile. */
  async #complete(tenantId: string): Promise<void> {
    const { directory, closed } = this.#options;
    while (!closed.aborted && (await directory.isStored(tenantId))) {
      if (!(await this.#report({ tenantId, userId: null, limit: 0 })).measuring) return;
      // A gateway that cannot be reached fails at once.
      await delay(REPEAT_MS, null, { ref: false });
    }
  }

  #onOneGateway<Request, Result>(
    name: string,
    run: (request: Request) => Promise<Result>,
    gateways = this.#options.gateways,
  ): (request: Request) => Promise<Result> {
    gateways.serve(name, run);
    return (request) => {
      const others = isResponsible(gateways, "storage") ? [] : gateways.others;
      const peer = others.find(({ id }) => isResponsible({ id, others: others.filter((other) => other.id !== id) }, "storage"));
      // It may be gone, or of an earlier version.
      return peer === undefined ? run(request) : gateways.call<Result>(peer, name, request).catch(() => run(request));
    };
  }
}
