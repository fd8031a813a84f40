import type {
  AvailableCommand,
  SessionConfigOption,
  SessionConfigSelectGroup,
  SessionConfigSelectOption,
  SessionModeState,
  SessionUpdate,
} from "@agentclientprotocol/sdk";
import type { AgentCommand, SessionOption, SessionOptionChoice } from "../../../../generated/gateway/types.ts";
import type { AgentSettings } from "../../../agents/runtime/agent-settings.ts";
import { omitUndefined } from "../../../core/util/objects.ts";

/** Group of choices without one if other choices have a group. The protocol does not allow both in a list. */
const OTHER_GROUP = "Other";

/** Converts an agent's modes. Returns null if there are none, or they are not known yet. */
export function modeState(settings: AgentSettings | null): SessionModeState | null {
  if (settings === null || settings.modes === null) return null;
  const { currentModeId, available } = settings.modes;
  return {
    currentModeId,
    availableModes: available.map(({ modeId, name, description }) => ({ id: modeId, name, ...omitUndefined({ description }) })),
  };
}

/**
 * Converts an agent's options. Returns null if there are none, or they are not known yet.
 *
 * @param takesBooleans whether the client supports `session.configOptions.boolean`; otherwise boolean options are omitted
 */
export function configOptions(settings: AgentSettings | null, takesBooleans: boolean): SessionConfigOption[] | null {
  if (settings === null || settings.options.length === 0) return null;
  return settings.options.flatMap((option) => configOption(option, takesBooleans) ?? []);
}

/** Returns null if the type of the value does not match the option, or the client does not support it. */
function configOption(option: SessionOption, takesBooleans: boolean): SessionConfigOption | null {
  const { optionId, name, description, category, kind, value, choices = [] } = option;
  const head = { id: optionId, name, ...omitUndefined({ description, category }) };
  if (kind === "boolean") return takesBooleans && typeof value === "boolean" ? { ...head, type: "boolean", currentValue: value } : null;
  return typeof value === "string" ? { ...head, type: "select", currentValue: value, options: selectOptions(choices) } : null;
}

function selectOptions(choices: readonly SessionOptionChoice[]): SessionConfigSelectOption[] | SessionConfigSelectGroup[] {
  if (choices.every(({ group }) => group === undefined)) return choices.map(selectOption);
  const groups = new Map<string, SessionConfigSelectGroup>();
  for (const choice of choices) {
    const name = choice.group ?? OTHER_GROUP;
    const group = groups.get(name) ?? { group: name, name, options: [] };
    groups.set(name, group);
    group.options.push(selectOption(choice));
  }
  return [...groups.values()];
}

function selectOption({ value, name, description }: SessionOptionChoice): SessionConfigSelectOption {
  return { value, name, ...omitUndefined({ description }) };
}

/** Converts the complete list of an agent's commands. */
export function commandsUpdate(commands: readonly AgentCommand[]): SessionUpdate {
  return { sessionUpdate: "available_commands_update", availableCommands: commands.map(availableCommand) };
}

function availableCommand({ name, description, hint }: AgentCommand): AvailableCommand {
  return { name, description, ...(hint === undefined ? {} : { input: { hint } }) };
}
