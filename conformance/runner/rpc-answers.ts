import type { Json, JsonObject } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import type { Connection } from "./connection.ts";
import { RuleBroken } from "./rule-broken.ts";

/** Calls a method and resolves with its result. @throws RuleBroken if the call fails */
export async function callForResult(
  connection: Connection,
  method: string,
  params: Json,
  rule: string,
  withinMs?: number,
): Promise<JsonObject> {
  const { result, error } = await connection.callMethod(method, params, rule, withinMs);
  if (!isObject(result)) throw new RuleBroken({ rule, what: `\`${method}\` failed.`, expected: "a result", received: error ?? null });
  return result;
}

/** Returns the error code in a response; null for a result. */
export function rpcErrorCode({ error }: JsonObject): string | null {
  return isObject(error) && isObject(error["data"]) ? String(error["data"]["code"]) : null;
}
