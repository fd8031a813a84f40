import type { AgentSettings } from "../../agents/runtime/agent-settings.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { escapePointer } from "../../core/util/escaping.ts";

/** Maximum length of a list of values in an error, in code points. */
const MAX_LIST_LENGTH = 240;

/** Returns the paths of an option's ID and of its value in a request. */
export type OptionFields = (optionId: string) => { readonly id: string; readonly value: string };

/** Paths in `SettingValues`, as JSON Pointers. */
export const inOptions: OptionFields = (optionId) => {
  const path = `/options/${escapePointer(shown(optionId))}`;
  return { id: path, value: path };
};

/**
 * Checks that the agent has a mode.
 *
 * @param settings null if the agent has not reported any
 * @throws GatewayError INVALID_MESSAGE
 */
export function checkMode(settings: AgentSettings | null, modeId: string): void {
  if (offeredValues(settings, null)?.includes(modeId)) return;
  throw invalidField("/modeId", "must be one of the agent's modes", `The agent has no mode "${modeId}". ${describeOffer(settings, null)}`);
}

/**
 * Checks that the agent has an option, and that the value is valid for it.
 *
 * @param settings null if the agent has not reported any
 * @param fields paths of the option's ID and of the value in the request
 * @throws GatewayError INVALID_MESSAGE
 */
export function checkOption(
  settings: AgentSettings | null,
  optionId: string,
  value: string | boolean,
  fields: ReturnType<OptionFields>,
): void {
  const option = settings?.options.find((candidate) => candidate.optionId === optionId);
  if (offeredValues(settings, optionId)?.includes(value)) return;
  const offer = describeOffer(settings, optionId);
  if (option === undefined)
    throw invalidField(fields.id, "must be one of the agent's options", `The agent has no option "${shown(optionId)}". ${offer}`);
  if (option.kind === "boolean")
    throw invalidField(fields.value, "must be true or false", `The option "${optionId}" must be true or false.`);
  throw invalidField(fields.value, "must be one of its choices", `The option "${optionId}" must be one of its choices. ${offer}`);
}

/** Returns an ID as it is shown in errors. Those of agents are shorter. */
function shown(id: string): string {
  return truncate(id, 256);
}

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
