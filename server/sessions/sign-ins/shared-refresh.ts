import { join, relative } from "node:path";
import { isRefreshDue, refreshSignIn } from "../../agents/home/refresh-sign-in.ts";
import type { SignInFile } from "../../agents/process/isolation.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";

/** Interval in which the sign-ins are checked for their expiry, in ms. */
const REFRESH_MS = 60_000;

export interface SharedRefreshOptions extends Pick<ModuleContext, "storage" | "gateways" | "logger"> {
  /** Returns the files of the stored sign-ins that the sessions of this gateway may use. */
  readonly filesInUse: () => Promise<SignInFile[]>;
}

/**
 * Refreshes the sign-ins for all tenants if each gateway has its own copy. Agent hosts could then not exclude each other, and a provider
 * accepts each refresh token only once.
 */
export class SharedRefresh {
  readonly #options: SharedRefreshOptions;
  readonly #timer: NodeJS.Timeout | undefined;
  /** Running refreshes by path. Agents that start together wait for the same one. */
  readonly #running = new Map<string, Promise<void>>();
  readonly #checking = new CoalescedTask(async () => {
    for (const file of await this.#options.filesInUse()) await this.takeOver(file);
  });

  constructor(options: SharedRefreshOptions) {
    this.#options = options;
    if (options.storage.files.keys.hasCopies) this.#timer = setInterval(() => this.#checking.run().catch(this.#warn), REFRESH_MS).unref();
  }

  /** Refreshes a file if that is due, and marks it for the agent host. Returns other files as they are. Never rejects. */
  async takeOver(file: SignInFile): Promise<SignInFile> {
    const { layout, files } = this.#options.storage;
    const path = join(file.source.folder, file.source.path);
    if (!files.keys.hasCopies || file.isOwn || !isWithin(layout.signIns, path)) return file;
    const running =
      this.#running.get(path) ??
      this.#refresh(file, path)
        .catch(this.#warn)
        .finally(() => this.#running.delete(path));
    this.#running.set(path, running);
    await running;
    return { ...file, isKeptFresh: true };
  }

  /** Waits for tokens that a provider may have granted already. */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#running.values());
  }

  async #refresh(file: SignInFile, path: string): Promise<void> {
    const { storage, gateways } = this.#options;
    if (!(await isRefreshDue(file))) return;
    await gateways.queue("sign-ins").run(relative(storage.layout.signIns, path), async () => {
      await refreshSignIn(file);
      await storage.files.keys.storeCopy(path);
    });
  }

  readonly #warn = (error: unknown) => this.#options.logger.warn({ error }, "refreshing a sign-in failed");
}
