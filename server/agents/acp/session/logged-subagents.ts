import type { Fields } from "../../../core/util/objects.ts";

/** A line of OpenCode's log. The group is its content. */
const LOG_LINE = /^timestamp=\S+ level=[A-Z]+ run=\S+ (.*)/s;
/** The creation of a session, or the first step of a task in it. A sub-agent of a former process has only the latter. */
const TASK_START = /^message=(?:created id=(\w+) |loop session\.id=(\w+) step=0\b)/;
const PERMISSION_REQUEST = "message=asking ";

const UNREACHABLE: Fields = {
  sessionUpdate: "notice",
  severity: "warning",
  title: "A sub-agent may be waiting for a permission request that cannot be shown.",
  description: "If the turn does not continue, stop it and ask the agent to do the work without a sub-agent.",
};

interface LoggedSubagentsOptions {
  /** Returns the ID of the agent's session; null while it is being opened. */
  readonly sessionId: () => string | null;
  /** Sends `session/resume`. */
  readonly resume: (sessionId: string) => Promise<unknown>;
  /** Handles an update as if the agent had sent it. */
  readonly update: (update: Fields) => void;
}

/**
 * Opens the sessions of OpenCode's sub-agents. OpenCode discards the updates and permission requests of a session that its client has not
 * opened, and then waits for the answer forever. Only its log names such a session before its task ends.
 */
export class LoggedSubagents {
  readonly #options: LoggedSubagentsOptions;
  readonly #seen = new Set<string>();
  /** Number of sessions that are being opened. */
  #opening = 0;

  constructor(options: LoggedSubagentsOptions) {
    this.#options = options;
  }

  /** Handles a line of standard error. Returns whether it belongs to the log, which quotes commands and must not be passed on. */
  read(line: string): boolean {
    const content = LOG_LINE.exec(line)?.[1];
    if (content === undefined) return false;
    // The log does not name the session that asks, and a discarded request is never repeated.
    if (content.startsWith(PERMISSION_REQUEST) && this.#opening > 0) this.#options.update(UNREACHABLE);
    const [, created, sessionId = created] = TASK_START.exec(content) ?? [];
    const own = this.#options.sessionId();
    if (sessionId === undefined || own === null || sessionId === own) return true;
    // The next output of an idle sub-agent begins a new task.
    this.#options.update({ sessionUpdate: "subagent_update", sessionId, state: { state: "idle" } });
    if (!this.#seen.has(sessionId)) void this.#open(sessionId);
    return true;
  }

  async #open(sessionId: string): Promise<void> {
    this.#seen.add(sessionId);
    this.#opening++;
    try {
      await this.#options.resume(sessionId);
    } catch {
      this.#seen.delete(sessionId);
      this.#options.update(UNREACHABLE);
    } finally {
      this.#opening--;
    }
  }
}
