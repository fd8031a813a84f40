import type { AnyMessage } from "@agentclientprotocol/sdk";
import { parsedLargeRecord, parsedRecord } from "../../../core/util/json.ts";

export type RpcId = string | number | null;

/** A line written by an agent, classified as a JSON-RPC message. */
export type RpcMessage =
  | { readonly kind: "request"; readonly id: RpcId; readonly method: string; readonly raw: AnyMessage }
  | { readonly kind: "notification"; readonly method: string; readonly params: unknown; readonly raw: AnyMessage }
  | { readonly kind: "response"; readonly id: RpcId; readonly raw: AnyMessage }
  | { readonly kind: "invalid" };

const INVALID: RpcMessage = { kind: "invalid" };

/** Classifies a line. Pure. */
export function classifyLine(line: string): RpcMessage {
  return toMessage(parsedRecord(line));
}

/** Classifies a long line, and lets other work run. */
export async function classifyLongLine(line: string): Promise<RpcMessage> {
  return toMessage(await parsedLargeRecord(line));
}

function toMessage(value: Record<string, unknown> | null): RpcMessage {
  if (value?.["jsonrpc"] !== "2.0") return INVALID;
  const { id, method, params } = value;
  const raw = value as AnyMessage;
  if (typeof method === "string") {
    if (!("id" in value)) return { kind: "notification", method, params, raw };
    return isRpcId(id) ? { kind: "request", id, method, raw } : INVALID;
  }
  return method === undefined && isRpcId(id) ? { kind: "response", id, raw } : INVALID;
}

function isRpcId(id: unknown): id is RpcId {
  return typeof id === "string" || typeof id === "number" || id === null;
}
