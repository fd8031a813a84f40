import { mkdir, rmdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { HomeFile } from "../process/isolation.ts";

/** Time in which the holder of a lock is expected to refresh, in ms. */
const HOLD_MS = 20_000;

/**
 * A folder beside the original of a sign-in, which reserves the refresh of its current tokens for one session. A lock that outlasts `HOLD_MS`
 * shows that no agent refreshes these tokens. It stays, so that nobody waits for them again.
 */
export class RefreshLock {
  readonly #original: string;
  readonly #path: string;

  constructor({ folder, path }: HomeFile["source"]) {
    this.#original = join(folder, path);
    this.#path = `${this.#original}.refreshing`;
  }

  async take(): Promise<"taken" | "busy" | "expired"> {
    const failure = await mkdir(this.#path).catch((error: NodeJS.ErrnoException) => error);
    if (failure === undefined) return "taken";
    if (failure.code !== "EEXIST") throw failure;
    return (await this.#removeIf(({ isOutdated }) => isOutdated)) ? "expired" : "busy";
  }

  async release(): Promise<void> {
    await this.#removeIf(({ isOutdated, isExpired }) => isOutdated || !isExpired);
  }

  /** Returns whether an expired lock remains. An outdated lock is one for former tokens. */
  async #removeIf(condition: (state: { isOutdated: boolean; isExpired: boolean }) => boolean): Promise<boolean> {
    const [lock, original] = await Promise.all([this.#path, this.#original].map((path) => stat(path).catch(nullIfMissing)));
    if (!lock) return false;
    const isExpired = Math.abs(Date.now() - lock.mtimeMs) > HOLD_MS;
    if (!condition({ isExpired, isOutdated: !original || original.ctimeMs > lock.ctimeMs })) return isExpired;
    await rmdir(this.#path).catch(nullIfMissing);
    return false;
  }
}
