import type { Agent, ListedModel, NewAgent } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";

/** Maximum length of `NewAgent.models`. */
const MAX_MODELS = 100;
/** Range of `contextTokens`. */
const MIN_CONTEXT = 2000;
const MAX_CONTEXT = 100_000_000;

/** Returns an agent of the tenant as its form shows it. Pure. */
export function storedDefinition({ title, definition }: Pick<Agent, "title" | "definition">): NewAgent {
  return { title, ...definition };
}

/** Returns the base of an API. Providers often show the URL of a request instead. Pure. */
export function baseUrlOf(typed: string): string {
  return typed.trim().replace(/\/chat\/completions\/?$/, "");
}

/** Returns a name for the agent of a server: its host, or its model if the host is an address. Empty if neither is known. Pure. */
export function titleOfServer(url: string, model: string): string {
  const host = URL.canParse(url) ? new URL(url).hostname : "";
  return (/^(?:localhost|[\d.]*|\[.*)$/.test(host) ? model.trim().replace(/.*\//, "") : host).slice(0, SCALARS.AgentTitle.maxLength);
}

/** Returns the preferred agent type, with a number if it is taken. Pure. */
export function freeAgentType(preferred: string, taken: readonly string[]): string {
  let agentType = preferred;
  for (let count = 2; taken.includes(agentType); count++) agentType = `${preferred}-${count}`;
  return agentType;
}

/**
 * Returns a definition with another model. Pure.
 *
 * @param listed the provider's models, which have the sizes of their contexts
 * @param offersOthers whether sessions can choose the other models: those of the definition, else the listed ones
 */
export function withModel(definition: NewAgent, model: string, listed: readonly ListedModel[], offersOthers: boolean): NewAgent {
  const { models: stored, ...withoutOthers } = definition;
  const { model: previous, contextTokens, deployment, ...common } = withoutOthers;
  const own = { ...(contextTokens === undefined ? {} : { contextTokens }), ...(deployment === undefined ? {} : { deployment }) };
  const choices = listed.map(({ contextTokens: size = 0, ...names }) => ({
    ...names,
    ...(size >= MIN_CONTEXT && size <= MAX_CONTEXT ? { contextTokens: size } : {}),
  }));
  const known = stored === undefined || previous === undefined ? choices : [{ model: previous, ...own }, ...stored];
  const others = offersOthers ? known.filter((other) => other.model !== model).slice(0, MAX_MODELS) : [];
  const { title: _title, ...chosen } = { title: "", model, ...[...known, ...choices].find((other) => other.model === model) };
  return { ...common, ...(model === previous ? { model, ...own } : chosen), ...(others.length === 0 ? {} : { models: others }) };
}
