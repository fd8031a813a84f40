import type { ErrorCode } from "../../../generated/gateway/types.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { GatewayErrorData } from "../../core/request/gateway-error.ts";
import type { HttpRequest } from "../../transports/rest/operation-pipeline.ts";
import type { RelayedCaller } from "./relayed-caller.ts";

/*
 * A relayed request is a POST whose body is a line of JSON, followed by the bytes of an upload. The client's gateway holds back the
 * end of the body until the owner sends `100 Continue`. The owner sends it when it is about to handle the request, or for an upload when
 * the handler starts to read, and begins only after the body has ended. So a request that failed earlier had no effect, and can go to
 * the next owner with its body unread. The owner sends `102 Processing` while it works. The response is a line of JSON, followed by the
 * bytes of a stream.
 */

export const REQUEST_PATH = "/relay/rest";
/** Name of the call by which an owner asks the sender of a request whether its client has closed the stream. */
export const HAS_CLIENT_LEFT = "relay.hasClientLeft";
/** Interval of `102 Processing`, in ms. */
export const PROGRESS_MS = 2500;
/** Time without `102 Processing` after which an owner that has taken a request counts as lost, in ms. */
export const PROGRESS_TIMEOUT_MS = 4 * PROGRESS_MS;

/** First line of a relayed request. */
export interface RequestHead {
  /** Name of the endpoint. */
  readonly operation: string;
  readonly caller: RelayedCaller | null;
  readonly request: Omit<HttpRequest, "form" | "closed" | "end" | "hasClientLeft">;
  /** The gateway of the client, and its number for the request. */
  readonly sender: { readonly gatewayId: string; readonly serial: number };
}

/** First line of the response. */
export type ResponseHead =
  /** Without `body`, a stream follows. */
  | { readonly type: "reply"; readonly status: number; readonly headers: Record<string, string>; readonly body?: string }
  | { readonly type: "error"; readonly code: ErrorCode; readonly message: string; readonly data: GatewayErrorData }
  /** The request had no effect, because the gateway is not the owner or shuts down. */
  | { readonly type: "declined" };

const NEWLINE = 0x0a;

export function encodeHead(head: object): string {
  return `${JSON.stringify(head)}\n`;
}

/**
 * Reads the first line of a body. The rest is read on demand, and leaving it early does not destroy the connection.
 *
 * @throws Error if the body ends before
 */
export async function readHead<Head>(body: AsyncIterable<Buffer>): Promise<{ head: Head; rest: AsyncGenerator<Buffer> }> {
  const chunks = body[Symbol.asyncIterator]();
  const line: Buffer[] = [];
  for (;;) {
    const { done, value } = await chunks.next();
    if (done) throw new Error("The body ends within its first line.");
    const end = value.indexOf(NEWLINE);
    line.push(end === -1 ? value : value.subarray(0, end));
    if (end !== -1) return { head: parseExact(Buffer.concat(line).toString()) as Head, rest: remainder(value.subarray(end + 1), chunks) };
  }
}

async function* remainder(first: Buffer, chunks: AsyncIterator<Buffer>): AsyncGenerator<Buffer> {
  if (first.length > 0) yield first;
  for (let next = await chunks.next(); !next.done; next = await chunks.next()) yield next.value;
}
