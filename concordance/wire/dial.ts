import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import type { SecureContext, TLSSocket } from "node:tls";
import WebSocket from "ws";
import { tlsRequired } from "../errors.ts";
import { CorkedSocket } from "./corked-socket.ts";
import { nameLookup } from "./name-lookup.ts";

/** Shared by all connections. */
const LOOKUP = nameLookup();
/** Errors of OpenSSL for a response in plain text. */
const NOT_TLS = /wrong version number|packet length too long/;
/** Maximum length kept of a response that rejects a connection, in UTF-16 code units. */
const REJECTION_LENGTH = 4096;

/** Credentials with which a node connects to others. */
export interface Caller {
  /** Sent as user agent; null if it is not known yet. */
  readonly nodeId: string | null;
  readonly key: string;
  /** Sent if `key` is rejected, because the other node may not have that one yet. */
  readonly oldKey: string | null;
  /** Returns the trusted authorities; null to connect in plain text. */
  readonly trust: (() => SecureContext) | null;
}

/** The reason why a connection could not be opened. */
export interface DialFailure {
  readonly reason: string;
  /** Whether it lasts until the settings of one of the nodes change. */
  readonly isFinal: boolean;
  /** HTTP status, if the node has responded. */
  readonly status?: number;
}

export interface DialOptions {
  readonly caller: Caller;
  /** Maximum size of a received frame, in bytes. */
  readonly maxPayload: number;
  /** Timeout for opening the connection, in ms. */
  readonly handshakeTimeout: number;
  /** Called with the socket for sending, and with the WebSocket for its events. Its errors are reported by `close` only. */
  readonly onOpen: (wire: CorkedSocket, webSocket: WebSocket) => void;
  /** Called instead of `onOpen`, never before `dial` has returned. */
  readonly onFailure: (failure: DialFailure) => void;
}

/**
 * Opens a WebSocket to another node, without compression. Never throws, because addresses come from the log: one that is not valid must
 * not stop the node.
 *
 * @param target `host:port/path`
 * @returns a function that ends the attempt or the connection
 */
export function dial(target: string, options: DialOptions): () => void {
  const { key, oldKey } = options.caller;
  let isEnded = false;
  let webSocket = attempt(target, key, {
    ...options,
    onFailure: (failure) => {
      if (failure.status === 401 && oldKey !== null && !isEnded) webSocket = attempt(target, oldKey, options);
      else options.onFailure(failure);
    },
  });
  return () => {
    isEnded = true;
    webSocket?.terminate();
  };
}

function attempt(target: string, key: string, { caller, onOpen, onFailure, ...limits }: DialOptions): WebSocket | null {
  const { nodeId, trust } = caller;
  let socket: Socket | undefined;
  let webSocket: WebSocket;
  try {
    webSocket = new WebSocket(`${trust === null ? "ws" : "wss"}://${target}`, {
      ...limits,
      ...(trust !== null && { secureContext: trust(), rejectUnauthorized: true }),
      headers: { authorization: `Bearer ${key}`, ...(nodeId !== null && { "user-agent": `concordance/${nodeId}` }) },
      lookup: LOOKUP,
      perMessageDeflate: false,
      finishRequest: (request) => {
        request.once("socket", (assigned) => {
          socket = assigned;
        });
        request.end();
      },
    });
  } catch (error) {
    process.nextTick(onFailure, { reason: `no connection can be attempted (${(error as Error).message})`, isFinal: true });
    return null;
  }
  let failure: DialFailure | undefined;
  const fail = () => onFailure(failure ?? { reason: "the connection was closed", isFinal: false });
  webSocket.once("close", fail);
  webSocket.on("open", () => {
    if (socket !== undefined) onOpen(new CorkedSocket(webSocket, socket.setNoDelay(true)), webSocket.off("close", fail));
  });
  webSocket.on("unexpected-response", (_request, response) => {
    let body = "";
    response.on("data", (bytes: Buffer) => {
      body += bytes;
      if (body.length > REJECTION_LENGTH) response.destroy();
    });
    response.once("close", () => {
      failure = rejection(response, body);
      webSocket.terminate();
    });
  });
  // The `close` event follows.
  webSocket.on("error", (error) => {
    failure ??= connectionFailure(error, Boolean((socket as TLSSocket | undefined)?.authorizationError));
  });
  return webSocket;
}

function rejection({ statusCode: status = 0 }: IncomingMessage, body: string): DialFailure {
  if (status === 401) return { status, reason: "it has another API key or peer key", isFinal: true };
  if (body.includes(tlsRequired().message)) return { status, reason: "it requires TLS, see --tls-cert and --tls-mode", isFinal: true };
  if (status >= 500 || status === 408 || status === 429) return { status, reason: `it does not serve (status ${status})`, isFinal: false };
  return { status, reason: `unexpected response with status ${status}`, isFinal: true };
}

function connectionFailure({ code = "", message }: NodeJS.ErrnoException, isUntrusted: boolean): DialFailure {
  if (isUntrusted)
    return {
      reason: `its certificate was rejected (${code}): check --tls-ca, and the names and dates of the certificate`,
      isFinal: code !== "CERT_NOT_YET_VALID",
    };
  if (NOT_TLS.test(message)) return { reason: "it does not use TLS", isFinal: true };
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return { reason: `its name cannot be resolved (${code})`, isFinal: false };
  return { reason: message || code, isFinal: false };
}
