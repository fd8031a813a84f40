import type { EventDefinition, EventHistoryConfig, RoomConfig } from "../event-types.ts";

/** Check of an option: the result of `typeof`, the checks of its fields, or `any` if it is checked where it is used. */
type OptionCheck = "any" | "boolean" | "function" | "string" | { readonly [field: string]: OptionCheck };

/** A check for each option, so that the compiler notices a missing one. */
export type OptionChecks<Options> = Readonly<Record<keyof NonNullable<Options>, OptionCheck>>;

export const EVENT_OPTIONS: OptionChecks<EventDefinition> = {
  name: "string",
  schema: "any",
  description: "string",
  history: { enabled: "boolean", limit: "any" } satisfies OptionChecks<EventHistoryConfig>,
  backendOnly: "boolean",
  droppable: "boolean",
};

export const ROOM_OPTIONS: OptionChecks<RoomConfig> = {
  name: "any",
  description: "any",
  events: "any",
  maxSize: "any",
  defaultSubscriptions: "any",
  syncHistoryOnJoin: "any",
  createdById: "string",
  visibility: "string",
  members: "any",
};

/**
 * Rejects options that would be ignored.
 *
 * @param subject owner of the options, for the message
 * @param isOpen whether an unknown option is only a warning, because the types let an application keep its own fields there
 * @throws TypeError if an option is unknown or has another type
 */
export function checkOptions(options: unknown, checks: Readonly<Record<string, OptionCheck>>, subject: string, isOpen = false): void {
  if (typeof options !== "object" || options === null) throw new TypeError(`The options of ${subject} must be an object.`);
  for (const [name, value] of Object.entries(options)) {
    const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
    if (check === undefined) {
      const message = `'${name}' is not an option of ${subject}. Use ${Object.keys(checks).join(", ")}.`;
      if (!isOpen) throw new TypeError(message);
      process.emitWarning(message);
    }
    if (check === undefined || value == null || check === "any") continue;
    if (typeof check === "object") checkOptions(value, check, `${name} of ${subject}`, isOpen);
    else if (typeof value !== check) throw new TypeError(`${name} of ${subject} must be a ${check}.`);
  }
}
