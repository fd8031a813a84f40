import { isUtf8 } from "node:buffer";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { addFields, type CallAdditions } from "./call-additions.ts";
import { EditorCalls } from "./editor-calls.ts";
import { EditorRequests } from "./editor-requests.ts";
import type { LinkLoss } from "./link-loss.ts";
import { type OpenCall, textOfCall } from "./open-calls.ts";
import { OpenResources } from "./open-resources.ts";
import { errorCodeName, rejection, tooLarge } from "./rejection.ts";
import {
  answerText,
  asFields,
  asString,
  cancelledId,
  notificationText,
  type Outcome,
  type RpcMessage,
  readMessage,
} from "./rpc-message.ts";
import { sessionIdOf } from "./session-cursors.ts";
import { Uplink, type UplinkOwner, type UplinkPorts } from "./uplink.ts";

/** Side effects of a bridge. */
export interface BridgePorts extends UplinkPorts {
  /** See `CallAdditions.folderIdOf`. */
  readonly folderIdOf?: CallAdditions["folderIdOf"];
  /** Sends a message to the editor. */
  toEditor(json: string): void;
  /** Sends a message to the gateway. Called only while connected. */
  toGateway(json: string): void;
  /** All calls of the editor were answered. */
  idle(): void;
}

export interface BridgeOptions {
  /** Name of the gateway in messages. */
  readonly gateway: string;
  /** Agent of sessions for which the editor specifies none; null for the gateway's default. */
  readonly agentType: string | null;
  /** Returns a new unique ID for a turn. */
  readonly newTurnId: () => string;
}

/** Maximum total size of calls that wait for a connection, in bytes. */
const WAITING_BYTES = 4 * LIMITS.acpFrameBytes;

/**
 * State of the bridge:
 *
 * - `new`: the gateway has not accepted an `initialize` of the editor yet.
 * - `away`: there is no initialized connection.
 * - `open`: messages pass; those of a session once it is restored.
 */
type State = "new" | "away" | "open";

/**
 * Presents a gateway to an editor as a permanent agent. It passes messages in both directions, and resumes interrupted calls after
 * a reconnect. It is a state machine without I/O; side effects go through its ports.
 */
export class Bridge implements UplinkOwner {
  readonly #ports: BridgePorts;
  readonly #gateway: string;
  readonly #additions: CallAdditions;
  readonly #uplink: Uplink;
  readonly #resources = new OpenResources();
  readonly #calls: EditorCalls;
  readonly #requests: EditorRequests;
  #state: State = "new";
  /** The first `initialize` until it is answered. */
  #initialize: OpenCall | null = null;
  /** Parameters of `initialize`, for later connections. */
  #initializeParams: unknown;

  constructor(ports: BridgePorts, { gateway, agentType, newTurnId }: BridgeOptions) {
    this.#ports = ports;
    this.#gateway = gateway;
    this.#additions = { agentType, newTurnId, folderIdOf: ports.folderIdOf, token: () => ports.readToken() };
    this.#uplink = new Uplink(ports, this);
    this.#requests = new EditorRequests(ports);
    this.#calls = new EditorCalls(
      {
        toEditor: (json) => ports.toEditor(json),
        toGateway: (json) => ports.toGateway(json),
        note: (message) => ports.note(message),
        schedule: (delayMs, run) => ports.schedule(delayMs, run),
        idle: () => ports.idle(),
        answered: (call, outcome) => this.#updateState(call, outcome),
        restored: (sessionId) => this.#requests.restored(sessionId),
      },
      this.#resources,
    );
  }

  /** Whether calls of the editor are waiting for responses. */
  get isBusy(): boolean {
    return this.#calls.size > 0;
  }

  /** Handles a message from the editor. */
  receive(text: string): void {
    const message = readMessage(text);
    switch (message.kind) {
      case "call":
        this.#called(message);
        break;
      case "notification":
        this.#notified(message.method, message.params);
        break;
      case "answer":
        this.#requests.answered(message.id, message.outcome);
        break;
      case "refused":
        this.#ports.toEditor(answerText(message.id, rejection(message.code, message.message)));
        break;
    }
  }

  /** Handles a line from the editor, unless it is blank. @param line null if it was too long */
  receiveLine(line: Buffer | null): void {
    if (line === null || !isUtf8(line)) {
      const rejected = line === null ? tooLarge() : rejection("INVALID_JSON", "The message is not valid UTF-8.");
      this.#ports.toEditor(answerText("null", rejected));
      return;
    }
    // The decoder removes a byte order mark.
    const text = new TextDecoder().decode(line);
    if (text.trim() !== "") this.receive(text);
  }

  /** Handles a message from the gateway. */
  receiveFromGateway(text: string): void {
    const message = readMessage(text);
    switch (message.kind) {
      case "call":
        this.#requests.asked(message.id, message.method, message.params);
        break;
      case "notification":
        this.#handleNotification(message.method, message.params);
        break;
      case "answer":
        this.#calls.answered(message.id, message.outcome);
        break;
      case "refused":
        this.#ports.note(`The gateway sent an invalid message: ${message.message}`);
        break;
    }
  }

  /** A connection was opened. */
  opened(): void {
    this.#uplink.opened();
  }

  /** The connection was lost or could not be opened. */
  closed(loss: LinkLoss): void {
    this.#uplink.lost(loss);
  }

  /** The editor has exited. */
  end(): void {
    this.#calls.end();
    this.#uplink.stop();
  }

  connected(): void {
    const first = this.#initialize;
    const params = first === null ? this.#initializeParams : first.params;
    this.#calls.callGateway("initialize", params, (outcome) => this.#initialized(first, outcome));
  }

  lost({ reconnect, isRejection }: LinkLoss): void {
    this.#requests.lost();
    this.#calls.lost(reconnect === "never" && !isRejection);
    if (this.#state !== "new") this.#state = "away";
  }

  rejected(reason: string): void {
    this.#requests.end();
    this.#failAll(rejection("AUTH_FAILED", `${reason}. The gateway at ${this.#gateway} requires a valid token.`));
  }

  unreachable(reason: string): void {
    this.#failAll(rejection("INTERNAL", `The gateway at ${this.#gateway} cannot be reached. ${reason}.`));
  }

  #called({ id, method, params }: Extract<RpcMessage, { kind: "call" }>): void {
    if (method === "initialize" && this.#state === "new" && this.#initialize === null) {
      this.#initialize = this.#calls.add(id, method, params);
      this.#uplink.start();
      return;
    }
    const call = this.#calls.add(id, method, addFields(method, params, this.#additions));
    const bytes = Buffer.byteLength(textOfCall(call));
    const rejected = this.#rejectionOf(call, bytes);
    if (rejected !== null) this.#calls.settle(call, rejected);
    else if (this.#calls.passes(call)) this.#calls.send(call);
    else if (this.#uplink.isRejected) this.#authenticateAgain(call);
    else call.waitingBytes = bytes;
  }

  /** Returns the error for a call that can be neither sent nor queued; null if it can. */
  #rejectionOf(call: OpenCall, bytes: number): Outcome | null {
    if (this.#state === "new" && this.#initialize === null) return rejection("INVALID_REQUEST", "Call initialize first.");
    if (bytes > LIMITS.acpFrameBytes) return tooLarge();
    if (this.#uplink.isRejected) {
      const message = `The gateway at ${this.#gateway} requires a valid token. Call authenticate.`;
      return call.method === "authenticate" ? null : rejection("UNAUTHENTICATED", message);
    }
    const isFull = this.#calls.size > LIMITS.acpPendingCalls || this.#calls.waitingBytes + bytes > WAITING_BYTES;
    if (!isFull || this.#calls.passes(call)) return null;
    return rejection("RATE_LIMITED", `Too many calls are waiting for the gateway at ${this.#gateway}.`);
  }

  /** After a rejected token: connects with the token of this call, which then proceeds like any other. */
  #authenticateAgain(call: OpenCall): void {
    const token = tokenOf(call);
    if (token !== undefined) this.#uplink.retry(token);
    else this.#calls.settle(call, rejection("UNAUTHENTICATED", "No token is set. Use --token-file FILE or DIMINUENDO_TOKEN."));
  }

  #notified(method: string, params: unknown): void {
    if (method === "$/cancel_request") {
      const id = cancelledId(params);
      if (id !== null) this.#calls.cancel(id);
    } else if (method === "session/cancel") {
      this.#calls.stop(params);
    } else if (this.#state === "open") {
      this.#ports.toGateway(notificationText(method, params));
    } else {
      this.#ports.note(`Dropped the notification ${method}, as there is no connection`);
    }
  }

  #initialized(first: OpenCall | null, outcome: Outcome): void {
    if (first === null) {
      if ("result" in outcome) this.#open();
      else
        this.#uplink.reject(
          outcome.error.message,
          errorCodeName(outcome) === "AUTH_FAILED" || errorCodeName(outcome) === "UNAUTHENTICATED",
        );
      return;
    }
    this.#initialize = null;
    this.#calls.settle(first, outcome);
    if ("error" in outcome) {
      this.#uplink.stop();
      this.#failAll(rejection("INVALID_REQUEST", "Call initialize first."));
    } else {
      this.#initializeParams = first.params;
      this.#uplink.established();
      this.#open();
    }
  }

  /** Starts passing messages. */
  #open(): void {
    this.#state = "open";
    this.#calls.connected();
  }

  #handleNotification(method: string, params: unknown): void {
    if (method === "$/cancel_request") {
      const id = cancelledId(params);
      if (id !== null) this.#requests.cancelled(id);
      return;
    }
    if (method === "session/update") this.#requests.turnRuns(sessionIdOf(params), turnOf(params));
    if (this.#resources.take(method, params)) this.#ports.toEditor(notificationText(method, params));
  }

  /** Updates the state for later connections from a response. */
  #updateState(call: OpenCall, outcome: Outcome): void {
    if ("error" in outcome) return;
    const token = tokenOf(call);
    switch (call.method) {
      case "authenticate":
        if (token !== undefined) this.#uplink.authenticated(token);
        break;
      case "logout":
        this.#uplink.loggedOut();
        break;
      case "session/load":
      case "session/resume":
        this.#requests.restored(sessionIdOf(call.params));
        break;
    }
  }

  #failAll(outcome: Outcome): void {
    this.#initialize = null;
    this.#calls.settleAll(outcome);
  }
}

/** Returns the token of an `authenticate` call. */
function tokenOf({ params }: OpenCall): string | undefined {
  return asString(asFields(asFields(params)["_meta"])["token"]);
}

/** Returns the turn of a `session/update`. */
function turnOf(params: unknown): string | undefined {
  const { update, _meta } = asFields(params);
  return asString(asFields(_meta)["turnId"] ?? asFields(asFields(update)["_meta"])["turnId"]);
}
