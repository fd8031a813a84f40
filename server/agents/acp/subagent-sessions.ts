import { randomUUID } from "node:crypto";
import { isRecord } from "../../core/util/is-record.ts";
import { type Fields, fieldsAt, textField } from "./json-fields.ts";
import { withParent } from "./tool-calls.ts";

/** Maximum number of sub-agents of one process. Further ones are ignored. */
const MAX_SUBAGENTS = 10_000;
/** Updates of a sub-agent that users see. Its plan, usage and title must not replace those of the agent. */
const SHOWN: ReadonlySet<unknown> = new Set(["agent_message_chunk", "agent_thought_chunk", "tool_call", "tool_call_update"]);

interface Subagent {
  /** Undefined if the agent itself has started it. */
  readonly parent: Subagent | undefined;
  title: string | undefined;
  /** Tool call that stands for its latest task; undefined before its first one. */
  toolCallId: string | undefined;
  isWorking: boolean;
}

/**
 * Converts the updates of sub-agents that have their own sessions to updates of the agent's session. Each task of a sub-agent becomes a
 * tool call, which is the parent of its work. That call completes at once, because the task may outlast the turn.
 */
export class SubagentSessions {
  readonly #subagents = new Map<unknown, Subagent>();

  /** Whether a session is that of a sub-agent. */
  has(sessionId: unknown): boolean {
    return this.#subagents.has(sessionId);
  }

  /**
   * Returns the updates of the agent's session that an update stands for.
   *
   * @param sessionId the agent's session or that of a sub-agent
   */
  convert(sessionId: unknown, update: unknown): unknown[] {
    if (!isRecord(update)) return [];
    const sender = this.#subagents.get(sessionId);
    const { sessionUpdate } = update;
    if (sessionUpdate === "subagent_update") return this.#change(sender, update);
    if (sender === undefined || sessionUpdate === "notice") return [update];
    if (!SHOWN.has(sessionUpdate)) return [];
    // A command may report its end after the task.
    const started = sender.isWorking || sessionUpdate === "tool_call_update" ? [] : [startTask(sender)];
    return [...started, withParent(update, sender.toolCallId)];
  }

  #change(parent: Subagent | undefined, update: Fields): Fields[] {
    const sessionId = textField(update, "sessionId");
    if (sessionId === undefined || (!this.has(sessionId) && this.#subagents.size >= MAX_SUBAGENTS)) return [];
    const subagent = this.#subagents.get(sessionId) ?? { parent, title: undefined, toolCallId: undefined, isWorking: false };
    this.#subagents.set(sessionId, subagent);
    subagent.title = textField(update, "title") ?? subagent.title;
    const state = fieldsAt(update, "state");
    if (state["state"] !== "idle") return [];
    subagent.isWorking = false;
    const description = textField(fieldsAt(state, "error"), "message");
    return description === undefined
      ? []
      : [{ sessionUpdate: "notice", severity: "error", title: `${nameOf(subagent)} failed.`, description }];
  }
}

function startTask(subagent: Subagent): Fields {
  const toolCallId = `subagent-${randomUUID()}`;
  Object.assign(subagent, { toolCallId, isWorking: true });
  const call = { sessionUpdate: "tool_call", toolCallId, name: "subagent", title: nameOf(subagent), kind: "think", status: "completed" };
  return withParent(call, subagent.parent?.toolCallId);
}

function nameOf({ title }: Subagent): string {
  return title === undefined ? "Sub-agent" : `Sub-agent ${title}`;
}
