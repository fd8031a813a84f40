import { isDeepStrictEqual } from "node:util";
import type { BackgroundWork } from "../../../generated/gateway/types.ts";
import { truncate } from "../../core/security/error-message.ts";
import type { AgentEvent } from "../runtime/agent-runtime.ts";

/** Time in which an agent continues after the end of its background work, if it does so at all, in ms. */
export const RESUME_MS = 2_000;
/** Maximum number of tasks that are reported, and the length of their titles in code points. */
const MAX_REPORTED = 20;
const TITLE_LENGTH = 200;

interface Task {
  readonly work: BackgroundWork;
  /** The turn that has started the task. */
  readonly origin: { isStopped: boolean };
  /** Runs from the end of the turn that has started the task. */
  timer?: NodeJS.Timeout;
  /** Whether it has run for so long that it is taken for a server. */
  isOverdue?: boolean;
}

export interface BackgroundTasksOptions {
  /** Maximum time for which a task counts as pending after its turn, in ms. */
  readonly waitMs: number;
  /** Receives the pending work whenever it changes. */
  readonly onChange: (work: readonly BackgroundWork[]) => void;
  /** Asks for a turn. */
  readonly needTurn: () => void;
  /** Removes secrets. */
  readonly clean: (text: string) => string;
}

/**
 * The commands and sub-agents in the background of an agent. A turn that completes with pending work is always followed by another, so that
 * the log shows the real end. If the agent does not start that turn, this class asks for it.
 */
export class BackgroundTasks {
  readonly #options: BackgroundTasksOptions;
  readonly #tasks = new Map<string, Task>();
  #reported: readonly BackgroundWork[] = [];
  /** Tasks that have ended or become overdue since the start of the last turn. */
  #settled: Task[] = [];
  /** Whether the last turn has completed with pending work, and no other has begun. */
  #owesTurn = false;
  #resumeTimer: NodeJS.Timeout | undefined;
  /** Origin of new tasks. */
  #origin: Task["origin"] = { isStopped: false };

  constructor(options: BackgroundTasksOptions) {
    this.#options = options;
  }

  /** Whether any task runs, even an overdue one, or the agent may still continue after one. */
  get isBusy(): boolean {
    return this.#tasks.size > 0 || this.#owesTurn;
  }

  /** Whether a task has ended since the start of the last turn. */
  get hasNewResult(): boolean {
    return this.#settled.some(({ isOverdue }) => !isOverdue);
  }

  /** Whether a task of a turn that was not stopped can be the reason why the agent works. A new result is the likelier reason. */
  get explainsWork(): boolean {
    const tasks = this.hasNewResult ? this.#settled.filter(({ isOverdue }) => !isOverdue) : [...this.#tasks.values()];
    return tasks.some(({ origin }) => !origin.isStopped);
  }

  /** Records that the running turn is stopped. Returns the IDs of the tasks that it has started. */
  stopTurn(): string[] {
    this.#origin.isStopped = true;
    return [...this.#tasks].filter(([, { origin }]) => origin === this.#origin).map(([id]) => id);
  }

  has(id: unknown): boolean {
    return typeof id === "string" && this.#tasks.has(id);
  }

  /** No-op for a known task. */
  add(id: string, kind: BackgroundWork["kind"], title: string = kind === "command" ? "Command" : "Sub-agent"): void {
    if (this.#tasks.has(id)) return;
    const work = { kind, title: truncate(this.#options.clean(title), TITLE_LENGTH), startedAt: Date.now() };
    const task = { work, origin: this.#origin };
    this.#tasks.set(id, task);
    if (this.#owesTurn) this.#limit(task);
    this.#report();
  }

  remove(id: string): void {
    const task = this.#tasks.get(id);
    if (task === undefined) return;
    clearTimeout(task.timer);
    this.#tasks.delete(id);
    this.#settled.push({ work: task.work, origin: task.origin });
    this.#report();
  }

  /** Returns the notices for the turn that begins. @param isSilent whether neither a user nor the agent has a reason for it */
  beginTurn(isSilent: boolean): AgentEvent[] {
    const notices = this.#settled.filter(({ isOverdue }) => isOverdue || isSilent).slice(-MAX_REPORTED);
    clearTimeout(this.#resumeTimer);
    this.#settled = [];
    this.#origin = { isStopped: false };
    this.#owesTurn = false;
    this.#report();
    return notices.map(({ work, isOverdue }) => ({
      type: "agent.notice",
      severity: "info",
      title: `${isOverdue ? "Still running in the background, and no longer waited for" : "Ended in the background"}: ${work.title}`,
    }));
  }

  /** @param isResuming whether the agent already works on the result of a task, which then stays pending until the next turn */
  endTurn(isComplete: boolean, isResuming: boolean): void {
    this.#origin = { isStopped: false };
    for (const task of this.#tasks.values()) this.#limit(task);
    if (isComplete && isResuming && this.#reported.length === 0) this.#send(this.#settled.map(({ work }) => work));
    this.#owesTurn = isComplete && this.#reported.length > 0;
    if (isComplete && isResuming) this.#options.needTurn();
    else this.#settled = this.#settled.filter(({ isOverdue }) => isOverdue);
  }

  /** Stops the timers. */
  close(): void {
    clearTimeout(this.#resumeTimer);
    for (const { timer } of this.#tasks.values()) clearTimeout(timer);
  }

  #limit(task: Task): void {
    task.timer ??= setTimeout(() => {
      task.isOverdue = true;
      this.#settled.push(task);
      this.#report();
    }, this.#options.waitMs).unref();
  }

  #report(): void {
    const pending = [...this.#tasks.values()].filter(({ isOverdue }) => !isOverdue).map(({ work }) => work);
    clearTimeout(this.#resumeTimer);
    // The last work stays pending until the turn begins, so that the session never looks done in between.
    if (pending.length === 0 && this.#owesTurn) this.#resumeTimer = setTimeout(this.#options.needTurn, RESUME_MS).unref();
    else this.#send(pending);
  }

  #send(all: readonly BackgroundWork[]): void {
    const work = all.slice(0, MAX_REPORTED);
    if (isDeepStrictEqual(work, this.#reported)) return;
    this.#reported = work;
    this.#options.onChange(work);
  }
}
