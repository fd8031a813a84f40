import { parseExact } from "../../../packages/json/exact-json.ts";

/** The id of a call as JSON text, so that large numbers keep all their digits. */
export type IdText = string;

export type Fields = Record<string, unknown>;

/** The outcome of a call. */
export type Outcome = { readonly result: unknown } | { readonly error: RpcError };

/** A JSON-RPC error. */
export interface RpcError {
  readonly code: number;
  readonly message: string;
  readonly data?: unknown;
}

/** A parsed JSON-RPC 2.0 message. */
export type RpcMessage =
  | { readonly kind: "call"; readonly id: IdText; readonly method: string; readonly params: unknown }
  | { readonly kind: "notification"; readonly method: string; readonly params: unknown }
  | { readonly kind: "answer"; readonly id: IdText; readonly outcome: Outcome }
  /** An invalid message. `id` is `null` if it could not be read. */
  | { readonly kind: "refused"; readonly id: IdText; readonly code: "INVALID_JSON" | "INVALID_REQUEST"; readonly message: string };

/** Parses a message. Pure. */
export function readMessage(text: string): RpcMessage {
  let value: unknown;
  try {
    value = parseExact(text);
  } catch {
    return { kind: "refused", id: "null", code: "INVALID_JSON", message: "The message is not valid JSON." };
  }
  if (Array.isArray(value)) return rejected("null", "Batches are not supported. Send one message at a time.");
  if (!isFields(value)) return rejected("null", "The message must be a JSON object.");
  const id = value["id"] === undefined ? undefined : idText(value["id"]);
  if (id === null) return rejected("null", "The id must be a string, an integer or null.");
  if (value["jsonrpc"] !== "2.0") return rejected(id, 'The field jsonrpc must be "2.0".');
  const { method, params } = value;
  if (typeof method === "string") return id === undefined ? { kind: "notification", method, params } : { kind: "call", id, method, params };
  if (method !== undefined || id === undefined || "result" in value === "error" in value) {
    return rejected(id, "The message must have a method, or be a response with either a result or an error.");
  }
  if ("error" in value) return { kind: "answer", id, outcome: { error: value["error"] as RpcError } };
  return { kind: "answer", id, outcome: { result: value["result"] } };
}

/** Returns the ID in a `$/cancel_request`; null if it has none. Pure. */
export function cancelledId(params: unknown): IdText | null {
  return idText(asFields(params)["requestId"]);
}

/** Returns the JSON of a call. */
export function callText(id: IdText, method: string, params: unknown): string {
  return `{"jsonrpc":"2.0","id":${id},"method":${JSON.stringify(method)}${paramsText(params)}}`;
}

/** Returns the JSON of a notification. */
export function notificationText(method: string, params: unknown): string {
  return `{"jsonrpc":"2.0","method":${JSON.stringify(method)}${paramsText(params)}}`;
}

/** Returns the JSON of a response. */
export function answerText(id: IdText, outcome: Outcome): string {
  if ("error" in outcome) return `{"jsonrpc":"2.0","id":${id},"error":${JSON.stringify(outcome.error)}}`;
  return `{"jsonrpc":"2.0","id":${id},"result":${JSON.stringify(outcome.result)}}`;
}

/** Returns the fields of an object; none if the value is not an object. */
export function asFields(value: unknown): Readonly<Fields> {
  return isFields(value) ? value : {};
}

/** Returns a string; undefined if the value is not a string. */
export function asString(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}

/** Returns an integer; undefined if the value is not a safe integer. */
export function asInteger(value: unknown): number | undefined {
  return Number.isSafeInteger(value) ? (value as number) : undefined;
}

function paramsText(params: unknown): string {
  return params === undefined ? "" : `,"params":${JSON.stringify(params)}`;
}

function rejected(id: IdText | undefined, message: string): RpcMessage {
  return { kind: "refused", id: id ?? "null", code: "INVALID_REQUEST", message };
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns an ID as JSON text; null if it is invalid. */
function idText(id: unknown): IdText | null {
  return typeof id === "string" || typeof id === "bigint" || id === null || Number.isInteger(id) ? JSON.stringify(id) : null;
}
