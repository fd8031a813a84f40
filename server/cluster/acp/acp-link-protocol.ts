import type { ClientCapabilities } from "@agentclientprotocol/sdk";
import { canonicalId } from "../../core/request/authorize.ts";
import type { RpcMessage, RpcRequest } from "../../transports/acp/json-rpc.ts";
import type { LinkQuery } from "../relay/link-protocol.ts";
import type { RelayedCaller } from "../relay/relayed-caller.ts";

/*
 * A link is a WebSocket from the gateway of an ACP client to an owner of its sessions. Each frame is one of the signals below, as a line of
 * JSON. A gateway ignores signals that it does not know, so that versions can be mixed.
 */

export const ACP_LINK_PATH = "/relay/acp/link";

/** Query parameters of the upgrade. See `AcpRouting` for `idPrefix`. */
export type AcpLinkQuery = LinkQuery & { readonly idPrefix: string };

export type ToOwner =
  /** Repeats the client's `initialize` and `authenticate`. Precedes the first message, and follows each change. */
  | { readonly type: "caller"; readonly caller: RelayedCaller; readonly capabilities: ClientCapabilities | null }
  /** `number` identifies the request on the link. */
  | { readonly type: "request"; readonly number: number; readonly request: RpcRequest }
  /** A notification or a response. */
  | { readonly type: "message"; readonly message: RpcMessage }
  /** Answers a `probe`. */
  | { readonly type: "drained" };

/** The line of `message` and `answer` is followed by the message for the client. */
export type FromOwner =
  | { readonly type: "message"; readonly method: string; readonly sessionId: string | null }
  /** `isOpen` indicates whether the client has the session of the request open afterwards. */
  | { readonly type: "answer"; readonly number: number; readonly isOpen: boolean }
  /** The request had no effect, because the gateway is not the owner or shuts down. */
  | { readonly type: "declined"; readonly number: number }
  | { readonly type: "deleted"; readonly sessionId: string }
  /** Asks for `drained` once the client has read most of what was sent before. It paces replays and large results. */
  | { readonly type: "probe" };

/** Returns the ID of the existing session that a message is about; null if there is none. Pure. */
export function sessionIn({ method, params: { sessionId } }: Pick<RpcRequest, "method" | "params">): string | null {
  const isAboutOne = method.startsWith("session/") && method !== "session/new" && method !== "session/list";
  return isAboutOne && typeof sessionId === "string" ? canonicalId(sessionId) : null;
}

/** Whether a request opens its session. Pure. */
export function opensSession({ method }: RpcRequest): boolean {
  return method === "session/load" || method === "session/resume";
}

/** Returns the ID in the response to `session/new`; undefined for an error. Pure. */
export function createdSessionIn(json: string): string | undefined {
  return (JSON.parse(json) as { result?: { sessionId: string } }).result?.sessionId;
}
