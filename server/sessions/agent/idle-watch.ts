/** Maximum interval between checks whether the background work of an idle agent has ended, in ms. */
const CHECK_MS = 30_000;

export interface IdleWatchOptions {
  /** Time without a turn after which an agent is idle, in ms. */
  readonly idleMs: number;
  /** Maximum time by which background work delays that, in ms. */
  readonly backgroundMs: number;
  readonly hasBackgroundWork: () => Promise<boolean>;
  readonly onIdle: () => void;
}

/** Detects an agent that has neither turns nor background work. Create it when a turn ends, and stop it when the next one begins. */
export class IdleWatch {
  readonly #options: IdleWatchOptions;
  #timer: NodeJS.Timeout;
  #isStopped = false;

  constructor(options: IdleWatchOptions) {
    this.#options = options;
    this.#timer = setTimeout(() => void this.#check(options.backgroundMs, false), options.idleMs);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  /** @param hadWork result of the last check. After its work has ended, an agent gets one more interval to report the result. */
  async #check(leftMs: number, hadWork: boolean): Promise<void> {
    const { idleMs, hasBackgroundWork, onIdle } = this.#options;
    const hasWork = leftMs > 0 && (await hasBackgroundWork());
    if (this.#isStopped) return;
    const waitMs = hasWork || hadWork ? Math.min(leftMs, idleMs, CHECK_MS) : 0;
    if (waitMs === 0) onIdle();
    else this.#timer = setTimeout(() => void this.#check(leftMs - waitMs, hasWork), waitMs);
  }
}
