import { isRecord } from "../../core/util/is-record.ts";

/** Returns the input of a tool call as the object that endpoints require. Models sometimes write something else. */
export function toolInput(input: unknown): Record<string, unknown> {
  return isRecord(input) ? input : { input };
}
