import type { AgentSettings } from "../../agents/runtime/agent-settings.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { describeOffer, offeredValues } from "./offered-values.ts";

/** Returns the paths of an option's ID and of its value in a request. */
export type OptionFields = (optionId: string) => { readonly id: string; readonly value: string };

/** Paths in `SettingValues`, as JSON Pointers. */
export const inOptions: OptionFields = (optionId) => {
  const path = `/options/${shown(optionId).replaceAll("~", "~0").replaceAll("/", "~1")}`;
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
