import { randomUUID } from "node:crypto";
import { type Fields, fieldsAt, isRecord, textField } from "../../../core/util/objects.ts";
import { withPlainReason } from "../../runtime/provider-reason.ts";
import { validTokenCount } from "../../runtime/token-counts.ts";
import { withParent } from "./tool-calls.ts";
import { SUBAGENT_REQUEST } from "./usage-meter.ts";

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
  /** Size of its last request to the model. */
  tokens: number;
}

/**
 * Converts the updates of sub-agents that have their own sessions to updates of the agent's session. Each task of a sub-agent becomes a
 * tool call, which is the parent of its work. That call completes at once, because the task may outlast the turn.
 */
export class SubagentSessions {
  readonly #subagents = new Map<unknown, Subagent>();
  readonly #countsTokens: () => boolean;

  /** @param countsTokens returns `KnownAgent.omitsSubagentTokens` */
  constructor(countsTokens = () => false) {
    this.#countsTokens = countsTokens;
  }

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
    if (sessionUpdate === "usage_update" && this.#countsTokens()) return requestUpdates(sender, update);
    if (!SHOWN.has(sessionUpdate)) return [];
    // A command may report its end after the task.
    const started = sender.isWorking || sessionUpdate === "tool_call_update" ? [] : [startTask(sender)];
    return [...started, withParent(update, sender.toolCallId)];
  }

  #change(parent: Subagent | undefined, update: Fields): Fields[] {
    const sessionId = textField(update, "sessionId");
    if (sessionId === undefined || (!this.has(sessionId) && this.#subagents.size >= MAX_SUBAGENTS)) return [];
    const subagent = this.#subagents.get(sessionId) ?? { parent, title: undefined, toolCallId: undefined, isWorking: false, tokens: 0 };
    this.#subagents.set(sessionId, subagent);
    subagent.title = textField(update, "title") ?? subagent.title;
    const state = fieldsAt(update, "state");
    if (state["state"] !== "idle") return [];
    subagent.isWorking = false;
    const description = textField(fieldsAt(state, "error"), "message");
    return description === undefined
      ? []
      : [
          {
            sessionUpdate: "notice",
            severity: "error",
            title: `${subagentName(subagent)} failed.`,
            description: withPlainReason(description),
          },
        ];
  }
}

/** Converts a new size of a sub-agent's context to a request, which reads the previous context from the cache. */
function requestUpdates(subagent: Subagent, { used }: Fields): Fields[] {
  const [before, tokens] = [subagent.tokens, validTokenCount(used)];
  if (tokens === undefined || tokens === before) return [];
  subagent.tokens = tokens;
  return [{ sessionUpdate: SUBAGENT_REQUEST, tokens, cachedTokens: tokens > before ? before : 0 }];
}

function startTask(subagent: Subagent): Fields {
  const toolCallId = `subagent-${randomUUID()}`;
  Object.assign(subagent, { toolCallId, isWorking: true });
  const call = {
    sessionUpdate: "tool_call",
    toolCallId,
    name: "subagent",
    title: subagentName(subagent),
    kind: "think",
    status: "completed",
  };
  return withParent(call, subagent.parent?.toolCallId);
}

function subagentName({ title }: Subagent): string {
  return title === undefined ? "Sub-agent" : `Sub-agent ${title}`;
}
