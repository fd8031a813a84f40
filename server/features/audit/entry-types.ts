import { ENTRY_TYPES } from "../../../generated/gateway/entry-types.ts";
import { invalidField } from "../../core/request/gateway-error.ts";

/**
 * Checks prefixes of types of entries, so that a typing error is reported at once, and not by entries that never come.
 *
 * @param path JSON Pointer to the list in the request
 * @throws GatewayError INVALID_MESSAGE
 */
export function checkEntryTypes(prefixes: readonly string[], path: string): void {
  for (const [index, prefix] of prefixes.entries()) {
    if (ENTRY_TYPES.some((type) => type.startsWith(prefix))) continue;
    throw invalidField(`${path}/${index}`, `must be an entry type or a prefix of one, for example turn.failed, which ${prefix} is not`);
  }
}
