import type { AgentSettings } from "../../agents/runtime/agent-settings.ts";
import { truncate } from "../../core/security/error-message.ts";

/** Maximum length of a list of values in an error, in code points. */
const MAX_LIST_LENGTH = 240;

/**
 * Returns the values that an agent offers for its mode or an option; undefined if it has no such setting.
 *
 * @param optionId null for the mode
 */
export function offeredValues(settings: AgentSettings | null, optionId: string | null): (string | boolean)[] | undefined {
  if (optionId === null) return settings?.modes?.available.map(({ modeId }) => modeId);
  const option = settings?.options.find((candidate) => candidate.optionId === optionId);
  if (option === undefined) return undefined;
  return option.kind === "boolean" ? [true, false] : (option.choices ?? []).map(({ value }) => value);
}

/** Returns a sentence that names the values of a setting or, if the agent has no such option, its options. */
export function describeOffer(settings: AgentSettings | null, optionId: string | null): string {
  const values = offeredValues(settings, optionId);
  if (values !== undefined) return `It offers: ${formatValues(values)}.`;
  if (optionId === null) return "It has no modes.";
  const ids = settings?.options.map((option) => option.optionId) ?? [];
  return ids.length === 0 ? "It has no options." : `Its options are: ${formatValues(ids)}.`;
}

function formatValues(values: readonly (string | boolean)[]): string {
  return truncate(values.join(", "), MAX_LIST_LENGTH);
}
