import type { ErrorBody, ErrorData } from "../../../generated/concordance/types.ts";
import { kv, rest } from "../../testing/rest.ts";
import type { Reply } from "./connection.ts";
import type { PlannedOperation } from "./plan.ts";

export type ConditionalWrite = Extract<PlannedOperation, { op: "set" | "delete" }> & { readonly cas: number };

/** Sends a write over REST, with its expected version in `If-Match` or `If-None-Match`. */
export async function requestConditionally(address: string, write: ConditionalWrite, timeoutMs: number): Promise<Reply> {
  const { op, namespace, key, cas } = write;
  const headers: Record<string, string> = cas === 0 ? { "if-none-match": "*" } : { "if-match": `"${cas}"` };
  const { value, expiresAt } = op === "set" ? write : {};
  const request = op === "set" ? { headers, body: { value, expiresAt } } : { headers };
  const late = Promise.withResolvers<Reply>();
  const timer = setTimeout(() => late.resolve({ kind: "lost" }), timeoutMs);
  const answered = rest(address, op === "set" ? "PUT" : "DELETE", kv(namespace, key), request).then(
    ({ status, body }): Reply => (status === 200 ? { kind: "result", result: body } : errorReply((body as ErrorBody).error)),
    (error: NodeJS.ErrnoException): Reply => ({ kind: error.code === "ECONNREFUSED" ? "unsent" : "lost" }),
  );
  const reply = await Promise.race([answered, late.promise]);
  clearTimeout(timer);
  return reply;
}

/** A condition that is not met means the same as a conflict of versions. */
function errorReply(data: ErrorData): Reply {
  return { kind: "error", code: data.code === "PRECONDITION_FAILED" ? "CAS_CONFLICT" : data.code, data };
}
