import type { Agent, AgentPricing, TokenPricing } from "#sdk";
import { columns } from "../../../packages/strings/columns.ts";
import { isFree } from "../../shared/price-amounts.ts";
import { SANDBOX_SWITCH, sandboxNotes } from "../../shared/sandbox-notes.ts";
import { oneLine } from "../style.ts";

const MODEL_LENGTH = 24;
const DESCRIPTION_LENGTH = 200;
const PROBLEM_LENGTH = 500;

/** Formats agents, each model in a line, and below them what they lack. Pure. @param width columns of the terminal */
export function agentList(agents: readonly Agent[], width?: number): string {
  const rows = agents.flatMap(({ agentType, runtime, isDefault, model, models = [], pricing, description, title }) => {
    const none = runtime === "demo" ? "free" : "no price";
    const price = (tokens?: TokenPricing) => (pricing === undefined ? none : formatPrice(pricing, tokens));
    return [
      [
        isDefault ? `${agentType} (default)` : agentType,
        model === undefined ? "-" : oneLine(model, MODEL_LENGTH),
        price(models[0]?.pricing),
        oneLine(description || title, DESCRIPTION_LENGTH),
      ],
      ...models.slice(1).map((other) => ["", oneLine(other.model, MODEL_LENGTH), price(other.pricing), ""]),
    ];
  });
  const problems = agents.flatMap(({ agentType, problem }) =>
    problem === undefined ? [] : [`${agentType}: ${oneLine(problem, PROBLEM_LENGTH)}`],
  );
  const table = columns([["AGENT", "MODEL", "CREDITS", "DESCRIPTION"], ...rows], width);
  return [[table], problems, sandboxLines(agents), meteringLines(agents)]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n");
}

/** Names the agents whose tokens the key proxy counts, and those that report their own. */
function meteringLines(agents: readonly Agent[]): string[] {
  const line = (isMetered: boolean, text: string) => {
    const types = agents.filter(({ meteredByProxy }) => meteredByProxy === isMetered).map(({ agentType }) => agentType);
    return types.length === 0 ? [] : [`${types.join(", ")}: ${text}`];
  };
  return [...line(true, "Metered by the key proxy."), ...line(false, "Not metered by the key proxy. Usage is what the agent reports.")];
}

/** Names the agents that have a sandbox, and gives each note about sandboxes once, with the agents that it concerns. */
function sandboxLines(agents: readonly Agent[]): string[] {
  const names = (some: readonly Pick<Agent, "agentType">[]) => some.map(({ agentType }) => agentType).join(", ");
  const isolated = agents.filter(({ sandbox }) => sandbox?.state === "active" && sandbox.exceptions.length === 0);
  const switchedOff = agents.filter(({ sandbox }) => sandbox?.state === "off" && sandbox.cause === undefined);
  const notes = agents.flatMap(({ agentType, sandbox }) =>
    sandboxNotes(sandbox).map(({ title, cause, remedy }) => ({
      agentType,
      text: `${title}. ${oneLine(cause, PROBLEM_LENGTH)}\n  ${oneLine(remedy, PROBLEM_LENGTH)}`,
    })),
  );
  return [
    ...(isolated.length === 0 ? [] : [`${names(isolated)}: Sessions run in a sandbox.`]),
    ...(switchedOff.length === 0 ? [] : [`${names(switchedOff)}: No sandbox. ${SANDBOX_SWITCH}`]),
    ...[...Map.groupBy(notes, ({ text }) => text)].map(([text, concerned]) => `${names(concerned)}: ${text}`),
  ];
}

/** Formats a price in credits. Pure. @param tokens price of one of the agent's models */
export function formatPrice(pricing: AgentPricing, tokens: TokenPricing = pricing): string {
  if (isFree(pricing)) return "free";
  const { turn = "0" } = pricing;
  const { inputTokens = "0", outputTokens = "0", cachedInputTokens, cacheWriteTokens } = tokens;
  const parts = [
    ...(Number(turn) === 0 ? [] : [`${turn} a turn`]),
    ...(Number(inputTokens) === 0 && Number(outputTokens) === 0 ? [] : [`${inputTokens} in, ${outputTokens} out`]),
    ...(cachedInputTokens === undefined ? [] : [`${cachedInputTokens} cached`]),
    ...(cacheWriteTokens === undefined ? [] : [`${cacheWriteTokens} cache write`]),
  ];
  return parts.length === 0 ? "by use" : parts.join(", ");
}
