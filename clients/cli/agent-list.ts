import type { Agent, AgentPricing } from "#sdk";
import { columns } from "./output.ts";
import { oneLine } from "./style.ts";

const MODEL_LENGTH = 24;
const DESCRIPTION_LENGTH = 200;
const PROBLEM_LENGTH = 500;

/** Formats agents, one in a line, and below them what they lack. Pure. @param width columns of the terminal */
export function agentList(agents: readonly Agent[], width?: number): string {
  const rows = agents.map(({ agentType, isDefault, model, pricing, description, title }) => [
    isDefault ? `${agentType} (default)` : agentType,
    model === undefined ? "-" : oneLine(model, MODEL_LENGTH),
    pricing === undefined ? "free" : priceOf(pricing),
    oneLine(description || title, DESCRIPTION_LENGTH),
  ]);
  const problems = agents.flatMap(({ agentType, problem }) =>
    problem === undefined ? [] : [`${agentType}: ${oneLine(problem, PROBLEM_LENGTH)}`],
  );
  const table = columns([["AGENT", "MODEL", "CREDITS", "DESCRIPTION"], ...rows], width);
  return [table, ...(problems.length === 0 ? [] : ["", ...problems])].join("\n");
}

function priceOf({ turn = "0", inputTokens = "0", outputTokens = "0" }: AgentPricing): string {
  const parts = [
    ...(Number(turn) === 0 ? [] : [`${turn} a turn`]),
    ...(Number(inputTokens) === 0 && Number(outputTokens) === 0 ? [] : [`${inputTokens} in, ${outputTokens} out`]),
  ];
  return parts.length === 0 ? "by use" : parts.join(", ");
}
