import { stat } from "node:fs/promises";
import type { Offender } from "./choose-offender.ts";
import { DiskAccount, type Space } from "./disk-account.ts";
import { hasGrown, holdersOfDeletedFiles, reserveOf, sampleOf } from "./disk-use.ts";
import type { MachineCounters } from "./limit-watcher.ts";
import { type LimitCheck, limitWatcher } from "./limit-watcher.ts";
import { PacedTask, TimeBudget } from "./paced-task.ts";
import type { TreeProcess } from "./process-tree.ts";
import type { WatchedSandbox } from "./watched-sandbox.ts";

const SAMPLE_BUDGET = new TimeBudget(1_000);
const SEARCH_BUDGET = new TimeBudget(30_000);
/** Time in ms after its last change in which a deleted file is attributed to the writers that were found. */
const RECENT_MS = 60_000;
const NOBODY = { name: "", pids: [] };

/** Keeps a sandbox out of the reserve of one file system. */
export class DiskCheck implements LimitCheck {
  readonly disk: { readonly device: number; readonly folder: string };
  readonly #sandbox: WatchedSandbox;
  readonly #folders: readonly string[];
  readonly #account: DiskAccount;
  readonly #sampling = new PacedTask(SAMPLE_BUDGET);
  readonly #searching = new PacedTask(SEARCH_BUDGET);
  /** Number of times that the check has stopped the sandbox. */
  #stops = 0;

  private constructor(sandbox: WatchedSandbox, disk: DiskCheck["disk"], folders: readonly string[], reserve: Space) {
    this.#sandbox = sandbox;
    this.disk = disk;
    this.#folders = folders;
    this.#account = new DiskAccount(reserve);
  }

  /**
   * Returns a check for each file system that has a writable folder.
   *
   * @param shared folders into which other sessions write, too, so that their files prove nothing
   */
  static async forFolders(sandbox: WatchedSandbox, own: readonly string[], shared: readonly string[]): Promise<DiskCheck[]> {
    const { diskReserve } = sandbox.limits;
    if (diskReserve === 0) return [];
    const folders = new Map<number, string[]>();
    for (const path of [...own, ...shared]) {
      const stats = await stat(path).catch(() => null);
      if (stats?.isDirectory()) folders.set(stats.dev, [...(folders.get(stats.dev) ?? []), path]);
    }
    return Promise.all(
      [...folders].map(async ([device, all]) => {
        const [folder = ""] = all;
        const searched = all.filter((path) => own.includes(path));
        return new DiskCheck(sandbox, { device, folder }, searched, await reserveOf(folder, diskReserve));
      }),
    );
  }

  poll(_counters: MachineCounters, free: Space | undefined): boolean {
    if (free === undefined) return false;
    const now = Date.now();
    const samples = this.#account.observe(free, now) && this.#sampling.isReady;
    if (samples) this.#sandbox.run(this.#sample(free, now));
    const searches = this.#account.hasFall(now) && this.#searching.isReady;
    if (searches) this.#sandbox.run(this.#search());
    return samples || searches;
  }

  /** Takes a sample of the processes' counters, and kills those that keep writing. */
  async #sample(free: Space, now: number): Promise<void> {
    const { tree, writers, holders } = await this.#sampling.run(async () => {
      const tree = await this.#sandbox.tree();
      const writers = this.#account.add(free, sampleOf(tree), now);
      return { tree, writers, holders: writers.size === 0 ? [] : await holdersOfDeletedFiles(tree, this.disk.device, now - RECENT_MS) };
    });
    if (this.#account.isCharged) limitWatcher.hurry();
    if (writers.size > 0) await this.#stop(this.#sandbox.offender(tree, writers), holders);
  }

  /** Looks for new files of the session that explain a fall of the free space. */
  async #search(): Promise<void> {
    const fall = this.#account.takeFall();
    if (fall === null) return;
    const stops = this.#stops;
    const { isGrown, tree, holders } = await this.#searching.run(async () => {
      const isGrown = await hasGrown(this.#folders, fall.since);
      const tree = await this.#sandbox.tree();
      return { isGrown, tree, holders: await holdersOfDeletedFiles(tree, this.disk.device, fall.since) };
    });
    if (stops !== this.#stops || !(isGrown || holders.length > 0)) return;
    const suspect = isGrown ? tree.find(({ pid }) => pid === fall.suspect) : undefined;
    await this.#stop(suspect === undefined ? NOBODY : this.#sandbox.offender(tree, new Map([[suspect.pid, 1]])), holders);
  }

  /** @param holders are killed, too, because nobody could delete their files */
  #stop(offender: Pick<Offender, "name" | "pids"> | null, holders: readonly TreeProcess[]): Promise<void> {
    this.#stops++;
    this.#account.reset();
    const pids = [...(offender?.pids ?? []), ...holders.map(({ pid }) => pid)];
    return this.#sandbox.stop("diskReserve", offender && { name: offender.name || (holders[0]?.name ?? ""), pids });
  }
}
