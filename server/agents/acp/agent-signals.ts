import { type Fields, fieldsAt, objectsIn, textField } from "../../core/util/objects.ts";
import type { BackgroundTasks } from "./background-tasks.ts";
import type { WorkSignal } from "./turn-deadline.ts";

/** Types of Claude Code's tasks in which a model works. */
const SUBAGENT_TASK = /agent|teammate|workflow/;

/**
 * Reads the messages in which an agent reports whether it works, and what runs in its background. Claude Code and Codex send them. Gemini
 * CLI and OpenCode have none.
 */
export class AgentSignals {
  readonly #tasks: BackgroundTasks;
  /** Titles of the sub-agents that have their own sessions. */
  readonly #titles = new Map<string, string>();
  /** IDs of the sub-agents that work. */
  readonly #subagents = new Set<string>();
  #listed: readonly string[] = [];
  /** Undefined until the agent has reported it. */
  #isWorking: boolean | undefined;
  #changedAt = 0;

  constructor(tasks: BackgroundTasks) {
    this.#tasks = tasks;
  }

  /** Undefined for an agent without signals. */
  get current(): WorkSignal | undefined {
    if (this.#isWorking === undefined) return undefined;
    const state = this.#isWorking ? "working" : this.#subagents.size > 0 ? "delegating" : "idle";
    return { state, at: this.#changedAt, mayResume: this.#tasks.hasNewResult };
  }

  /** Whether the agent has reported that it works. */
  get isWorking(): boolean {
    return this.#isWorking === true;
  }

  /** Whether the agent works on the result of a background task. */
  get isResuming(): boolean {
    return this.isWorking && this.#tasks.hasNewResult;
  }

  /** Handles a message of Claude Code, see `KnownAgent.rawMessageMethod`. */
  message({ subtype, state, tasks }: Fields): void {
    if (subtype === "session_state_changed") this.#setWorking(state !== "idle");
    if (subtype !== "background_tasks_changed" || !Array.isArray(tasks)) return;
    const before = this.#listed;
    // Ambient tasks are housekeeping.
    this.#listed = objectsIn(tasks).flatMap((task) => {
      if (task["ambient"] === true) return [];
      // The prefix keeps these IDs apart from those of tool calls.
      const id = `task ${textField(task, "task_id")}`;
      this.#tasks.add(id, SUBAGENT_TASK.test(textField(task, "task_type") ?? "") ? "subagent" : "command", textField(task, "description"));
      return [id];
    });
    for (const id of before) if (!this.#listed.includes(id)) this.#tasks.remove(id);
  }

  /** Handles a `session/update`. @param isOfSubagent whether it belongs to the session of a sub-agent */
  update(update: Fields, isOfSubagent: boolean): void {
    const status = textField(fieldsAt(update, "_meta", "codex", "threadStatus"), "type");
    if (status !== undefined && !isOfSubagent) this.#setWorking(status === "active");
    if (update["status"] === "completed" || update["status"] === "failed") this.#tasks.remove(textField(update, "toolCallId") ?? "");
    const id = textField(update, "sessionId");
    if (update["sessionUpdate"] !== "subagent_update" || id === undefined) return;
    const title = textField(update, "title");
    if (title !== undefined) this.#titles.set(id, title);
    const state = textField(fieldsAt(update, "state"), "state");
    if (state === undefined) return;
    this.#changedAt = performance.now();
    if (state === "idle") {
      this.#subagents.delete(id);
      this.#tasks.remove(id);
    } else {
      this.#subagents.add(id);
      this.#tasks.add(id, "subagent", this.#titles.get(id));
    }
  }

  /** Forgets that the agent works, because it has been silent for so long that the end of its work will not be reported. */
  forget(): void {
    this.#isWorking = undefined;
    this.#subagents.clear();
  }

  #setWorking(isWorking: boolean): void {
    this.#isWorking = isWorking;
    this.#changedAt = performance.now();
  }
}
