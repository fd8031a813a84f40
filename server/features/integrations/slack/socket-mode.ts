import type { WebSocket } from "ws";
import { Backoff } from "../../../../packages/async/backoff.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { isRecord } from "../../../core/util/objects.ts";
import type { SlackApi } from "./slack-api.ts";

export interface SocketModeOptions {
  /** The Web API with the token of the app. */
  readonly api: SlackApi;
  /** Opens a socket, if its host may be contacted. */
  readonly connect: (url: string) => Promise<WebSocket>;
  /** Handles an event or a click. Slack sends it again if this takes more than 3 s or fails. */
  readonly receive: (type: string, payload: unknown) => Promise<void>;
  /** Called with null when Slack is connected, and with an error when it is not. */
  readonly onState: (error: unknown) => void;
  readonly signal: AbortSignal;
}

/** Delays before a new connection after a failure. */
const BACKOFF = { firstMs: 500, maxMs: 60_000 };
/** Slack pings more often. */
const SILENCE_MS = 60_000;

/**
 * Receives events from Slack over a WebSocket that the gateway opens, so that it needs no public address. Slack replaces connections every few
 * hours; the next one opens before the old one ends.
 *
 * `@slack/socket-mode` opens its socket itself, with undici, and so cannot use `connect`, which applies the operator's proxy and checks
 * the address. It also installs more than 10 MiB.
 */
export async function receiveBySocket({ signal, ...options }: SocketModeOptions): Promise<void> {
  const backoff = new Backoff(BACKOFF);
  const onState = (error: unknown) => {
    if (error === null) backoff.reset();
    options.onState(error);
  };
  while (!signal.aborted) {
    try {
      const { url } = await options.api.call("apps.connections.open");
      const socket = await options.connect(String(url));
      await serve(socket, { ...options, onState, signal });
    } catch (error) {
      if (signal.aborted) return;
      options.onState(error);
      await backoff.wait({ signal }).catch(() => undefined);
    }
  }
}

/** Handles the messages of a connection. Resolves when Slack asks for another one, and leaves this one open until Slack closes it. */
function serve(socket: WebSocket, { receive, onState, signal }: SocketModeOptions): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const end = () => socket.terminate();
  let silence = setTimeout(end, SILENCE_MS);
  const markAlive = () => {
    clearTimeout(silence);
    silence = setTimeout(end, SILENCE_MS);
  };
  signal.addEventListener("abort", end);
  socket.on("ping", markAlive);
  socket.on("error", reject);
  socket.on("close", (code) => {
    clearTimeout(silence);
    signal.removeEventListener("abort", end);
    reject(new Error(`Slack has closed the connection with code ${code}.`));
  });
  socket.on("message", (data) => {
    markAlive();
    const message = parsedJson(String(data));
    if (!isRecord(message)) return;
    const { type, envelope_id: envelopeId, payload, reason } = message;
    if (type === "hello") onState(null);
    else if (type === "disconnect" && reason === "link_disabled")
      reject(new Error("Socket Mode is switched off in the settings of the Slack app."));
    else if (type === "disconnect") resolve();
    else if (typeof envelopeId === "string") {
      const acknowledge = () => socket.send(JSON.stringify({ envelope_id: envelopeId }), () => undefined);
      receive(String(type), payload).then(acknowledge, onState);
    }
  });
  return promise;
}
