import { joinedText, type Message, mergedByTime, type OmitParts, recordIn, type ToolPart } from "../conversations/conversation.ts";
import { type AgentLog, callsOf } from "./agent-log.ts";

export const UNUSED_SUBAGENTS = "sub-agents that belong to no imported turn";

/**
 * Returns the messages of a session with the work of its sub-agents, each in the call that has started it. That call is found by the
 * sub-agent's ID, or else by its prompt. A sub-agent that has used tools without such a call, as that of a skill does, gets a new one.
 */
export function withSubagents(session: AgentLog, subagents: readonly AgentLog[], omit: OmitParts): Message[] {
  const byId = new Map<string, ToolPart>();
  const byPrompt = new Map<unknown, ToolPart[]>();
  const register = ({ delegations, messages }: AgentLog) => {
    for (const [id, call] of delegations) byId.set(id, call);
    for (const [prompt, calls] of Map.groupBy(callsOf(messages), delegatedPrompt)) byPrompt.set(prompt, calls.reverse());
  };
  const unclaimed: Message[] = [];
  register(session);
  for (const subagent of subagents.toSorted((a, b) => timeOrZero(a.messages[0]) - timeOrZero(b.messages[0]))) {
    const { id, messages } = subagent;
    const prompt = joinedText(messages.find(({ side }) => side === "user")?.parts ?? []);
    const steps = messages.flatMap(({ side, parts }) => (side === "agent" ? parts : []));
    const call = byId.get(id) ?? byPrompt.get(prompt)?.pop();
    if (call !== undefined && call.steps === undefined) call.steps = steps;
    else if (steps.some(({ type }) => type === "tool")) {
      const added: ToolPart = { type: "tool", name: "Agent", kind: "think", input: { prompt }, steps, result: { text: "" } };
      unclaimed.push({ side: "agent", parts: [added], time: messages[0]?.time ?? null });
    } else omit(UNUSED_SUBAGENTS);
    // Only later sub-agents can belong to its calls, so no cycle forms.
    register(subagent);
  }
  return mergedByTime(session.messages, unclaimed);
}

function delegatedPrompt({ input }: ToolPart): unknown {
  return recordIn(input)["prompt"] ?? recordIn(input)["message"];
}

function timeOrZero(message: Message | undefined): number {
  return message?.time ?? 0;
}
