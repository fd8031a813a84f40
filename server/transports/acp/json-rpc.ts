import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AcpErrorData } from "../../../generated/gateway/types.ts";
import { type CallId, errorFrame } from "../../../generated/runtime/rpc.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { fieldsOf, isRecord } from "../../core/util/objects.ts";
import { isLegible, parseJson, parseJsonInSlices, salvage } from "../pipeline/decode.ts";

/** A JSON-RPC 2.0 message from a client. */
export type RpcMessage =
  | { readonly kind: "request"; readonly id: CallId; readonly method: string; readonly params: Params }
  | { readonly kind: "notification"; readonly method: string; readonly params: Params }
  | { readonly kind: "response"; readonly id: CallId; readonly outcome: RpcOutcome }
  /** An invalid message. `id` is null if it cannot be determined. */
  | { readonly kind: "refused"; readonly id: CallId; readonly rejection: GatewayError };

export type RpcRequest = Extract<RpcMessage, { kind: "request" }>;

/** Parameters by name. */
export type Params = Record<string, unknown>;

/** Response to a request of the gateway. */
export type RpcOutcome = { readonly result: unknown } | { readonly error: RpcFailure };

/** Error returned by a client. */
export interface RpcFailure {
  readonly code: number;
  readonly message: string;
}

/** Maximum length of an ID, in UTF-16 units. */
const ID_LENGTH = 1024;

/** Parses a JSON-RPC message. Pure. */
export function readRpcMessage(frame: Buffer): RpcMessage {
  return toRpcMessage(frame, parseJson(frame));
}

/** Does the same as `readRpcMessage`, and lets other work run if the message is large. */
export async function readRpcMessageInSlices(frame: Buffer): Promise<RpcMessage> {
  return toRpcMessage(frame, await parseJsonInSlices(frame));
}

function toRpcMessage(frame: Buffer, value: unknown): RpcMessage {
  if (value instanceof GatewayError) return { kind: "refused", id: salvagedId(frame), rejection: value };
  if (Array.isArray(value)) return rejected(null, "Batches are not supported. Send one message at a time.");
  if (!isRecord(value)) return rejected(null, "The message must be a JSON object.");
  const { jsonrpc, id, method } = value;
  if (id !== undefined && !isCallId(id)) return rejected(null, "The id must be a string, an integer or null.");
  if (jsonrpc !== "2.0") return rejected(id ?? null, 'The member jsonrpc must be "2.0".');
  if (method === undefined && ("result" in value || "error" in value)) return toRpcResponse(value, id);
  if (typeof method !== "string") return rejected(id ?? null, "The method must be a string.");
  const params = value["params"] ?? {};
  if (!isRecord(params)) return rejected(id ?? null, "The parameters must be an object.");
  return id === undefined ? { kind: "notification", method, params } : { kind: "request", id, method, params };
}

/** Returns the ID of a request that is not valid JSON, so that its caller does not wait in vain; null if it cannot be read. */
function salvagedId(frame: Buffer): CallId {
  const { id, method } = salvage(frame);
  // The ID of a response is one of the gateway's. The client would take it for one of its own.
  return method !== undefined && isCallId(id) && (typeof id !== "string" || isLegible(id)) ? id : null;
}

function toRpcResponse(value: Record<string, unknown>, id: CallId | undefined): RpcMessage {
  if (id === undefined) return rejected(null, "A response must have the ID of its request.");
  if ("result" in value === "error" in value) return rejected(id, "A response must have either a result or an error.");
  if (!("error" in value)) return { kind: "response", id, outcome: { result: value["result"] } };
  const { code, message } = fieldsOf(value["error"]);
  const failure = { code: typeof code === "number" ? code : 0, message: typeof message === "string" ? message : "" };
  return { kind: "response", id, outcome: { error: failure } };
}

function rejected(id: CallId, message: string): RpcMessage {
  return { kind: "refused", id, rejection: new GatewayError("INVALID_REQUEST", message) };
}

function isCallId(id: unknown): id is CallId {
  if (typeof id === "string") return id.length <= ID_LENGTH;
  return id === null || Number.isSafeInteger(id);
}

/** Serializes an error response. Editors show only its message, so a general one is replaced by the first invalid field and its rule. */
export function rejectionFrame(id: CallId, { code, message, data }: GatewayError): string {
  const errorData: AcpErrorData = { code, ...data };
  const [detail] = data.details ?? [];
  const isGeneral = detail !== undefined && /not match (its|the) schema/.test(message);
  const shown = isGeneral
    ? truncate(`Invalid parameters: ${`${detail.path} ${detail.message}`.trim()}.`, LIMITS.errorMessageLength)
    : message;
  return errorFrame(id, JSON.stringify({ code: ERROR_CODES[code].rpcCode, message: shown, data: errorData }));
}
