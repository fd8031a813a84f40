import type { McpServerConfig, SettingValues } from "../../../generated/gateway/types.ts";
import { truncate } from "../security/error-message.ts";
import { invalidField } from "./gateway-error.ts";

/*
 * Messages and archives may have unknown fields, and a REST request those of a resource that was read. Settings may not: a misspelt one
 * would silently have no effect.
 */

/** Maximum length of a field's name in an error, in code points. */
const MAX_NAME_LENGTH = 60;

const SETTING_FIELDS: Record<keyof SettingValues, true> = { modeId: true, options: true };
const SERVER_FIELDS: Record<keyof McpServerConfig, true> = { command: true, args: true, env: true, url: true, headers: true, type: true };

/** Rejects unknown fields in the `settings` of a request. @throws GatewayError INVALID_MESSAGE */
export function checkSettingFields(settings: SettingValues | null | undefined, path = "/settings"): void {
  checkFields(settings ?? {}, SETTING_FIELDS, path);
}

/** Rejects unknown fields of an MCP server. @throws GatewayError INVALID_MESSAGE */
export function checkServerFields(config: McpServerConfig, path: string): void {
  checkFields(config, SERVER_FIELDS, path);
}

/** Checks that an object has no other keys than `known`. @throws GatewayError INVALID_MESSAGE */
export function checkFields(value: object, known: object, path: string): void {
  const unknown = Object.keys(value).find((name) => !Object.hasOwn(known, name));
  if (unknown === undefined) return;
  const names = Object.keys(known).join(", ");
  throw invalidField(
    path,
    `must have only the fields ${names}`,
    `The field "${truncate(unknown, MAX_NAME_LENGTH)}" is unknown. Use: ${names}.`,
  );
}
