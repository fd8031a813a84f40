import type { AgentCommand, SessionMode, SessionModes, SessionOption, SessionOptionChoice } from "../../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../../generated/runtime/validation.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, isRecord, objectsIn, textField } from "../../../core/util/objects.ts";

/*
 * Converts the modes, options and commands of an agent to the format of the gateway's events. Truncates texts that are too
 * long, and skips entries with invalid IDs or values.
 */

/** Maximum lengths of the IDs of modes and options, values of choices, and names of commands, in UTF-16 units. */
const ID_LENGTH = 256;
const COMMAND_LENGTH = 200;
/** Maximum lengths of texts for users, in code points. */
const NAME_LENGTH = 200;
const DESCRIPTION_LENGTH = 1000;
const HINT_LENGTH = 1000;
const CATEGORY_LENGTH = 200;
/** Maximum numbers of entries. Further ones are skipped. */
const MAX_MODES = 100;
const MAX_OPTIONS = 100;
const MAX_CHOICES = 1000;
const MAX_COMMANDS = 1000;
/** Maximum size of a list as JSON, in bytes. Two lists fit into one event. */
const LIST_BYTES = 256 * 1024;

/** Returns an agent's modes, or null if it has none. */
export function toSessionModes(state: unknown): SessionModes | null {
  if (!isRecord(state)) return null;
  const currentModeId = idField(state, "currentModeId");
  const available = convertList(state["availableModes"], MAX_MODES, toSessionMode, ({ modeId }) => modeId);
  return currentModeId === undefined || available.length === 0 ? null : { currentModeId, available };
}

export function toSessionOptions(list: unknown): SessionOption[] {
  return convertList(list, MAX_OPTIONS, toSessionOption, ({ optionId }) => optionId);
}

/** Converts the `models` of a session, which preceded options in the protocol, to an option. Returns null if there are none. */
export function toModelOption(state: unknown): SessionOption | null {
  if (!isRecord(state)) return null;
  const options = objectsIn(state["availableModels"]).map(({ modelId, name, description }) => ({ value: modelId, name, description }));
  const [option] = toSessionOptions([
    { id: "model", name: "Model", category: "model", type: "select", currentValue: state["currentModelId"], options },
  ]);
  return option?.choices?.length ? option : null;
}

export function toAgentCommands(list: unknown): AgentCommand[] {
  return convertList(list, MAX_COMMANDS, toAgentCommand, ({ name }) => name);
}

function toSessionMode(fields: Fields): SessionMode | undefined {
  const modeId = idField(fields, "id");
  return modeId === undefined ? undefined : { modeId, ...described(fields, modeId) };
}

function toSessionOption(fields: Fields): SessionOption | undefined {
  const optionId = idField(fields, "id");
  if (optionId === undefined) return undefined;
  const category = textField(fields, "category");
  const head = {
    optionId,
    ...described(fields, optionId),
    ...(category === undefined || category.length > CATEGORY_LENGTH ? {} : { category }),
  };
  const { type, currentValue: value } = fields;
  if (type === "boolean" && typeof value === "boolean") return { ...head, kind: "boolean", value };
  if (type === "select" && typeof value === "string" && value.length <= ID_LENGTH) {
    return { ...head, kind: "select", value, choices: toOptionChoices(fields["options"]) };
  }
  return undefined;
}

/** Returns the choices of a `select`, which may be grouped. */
function toOptionChoices(options: unknown): SessionOptionChoice[] {
  const flat = objectsIn(options).flatMap((item) => {
    if (!Array.isArray(item["options"])) return [item];
    const group = textField(item, "name") ?? textField(item, "group");
    return objectsIn(item["options"]).map((choice) => ({ ...choice, group }));
  });
  return convertList(flat, MAX_CHOICES, toOptionChoice, ({ value }) => value);
}

function toOptionChoice(fields: Fields): SessionOptionChoice | undefined {
  const value = fields["value"];
  if (typeof value !== "string" || value.length > ID_LENGTH) return undefined;
  const group = textField(fields, "group");
  return { value, ...described(fields, value), ...(group === undefined ? {} : { group: truncate(group, NAME_LENGTH) }) };
}

function toAgentCommand(fields: Fields): AgentCommand | undefined {
  const name = textField(fields, "name");
  if (name === undefined || name.length > COMMAND_LENGTH) return undefined;
  const hint = textField(fields["input"], "hint");
  return {
    name,
    description: truncate(textField(fields, "description") ?? "", DESCRIPTION_LENGTH),
    ...(hint === undefined ? {} : { hint: truncate(hint, HINT_LENGTH) }),
  };
}

function described(fields: Fields, fallback: string): { name: string; description?: string } {
  const description = textField(fields, "description");
  return {
    name: truncate(textField(fields, "name") ?? fallback, NAME_LENGTH),
    ...(description === undefined ? {} : { description: truncate(description, DESCRIPTION_LENGTH) }),
  };
}

/** Returns an ID, or undefined if it is too long. A truncated ID could refer to something else. */
function idField(fields: Fields, name: string): string | undefined {
  const id = textField(fields, name);
  return id === undefined || id.length > ID_LENGTH ? undefined : id;
}

/** Converts the items of a list. Skips invalid and duplicate items, and stops at the maximum number or size. */
function convertList<Item>(
  list: unknown,
  max: number,
  itemOf: (fields: Fields) => Item | undefined,
  nameOf: (item: Item) => string,
): Item[] {
  const found = new Map<string, Item>();
  let bytes = 0;
  for (const fields of objectsIn(list)) {
    const item = itemOf(fields);
    if (item === undefined || found.has(nameOf(item))) continue;
    bytes += jsonBytes(item) + 1;
    if (found.size === max || bytes > LIST_BYTES) break;
    found.set(nameOf(item), item);
  }
  return [...found.values()];
}
