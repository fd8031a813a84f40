import { answerText, asFields, asString, callText, type IdText, notificationText, type Outcome } from "./rpc-message.ts";
import { sessionIdOf } from "./session-cursors.ts";

/** A request from the gateway to the editor. */
interface EditorRequest {
  /** The request's ID in messages to the editor. */
  readonly editorId: number;
  readonly sessionId: string;
  /** Identifies the request across connections; undefined if it ends with its connection. */
  readonly requestId: string | undefined;
  readonly turnId: string | undefined;
  /** The request's ID on the current connection to the gateway; null after that connection was lost. */
  gatewayId: IdText | null;
  /** The editor's response. It is kept while the turn runs, in case the connection is lost and the request is repeated. */
  answer: Outcome | null;
}

/** Functions that send messages. */
export interface MessagePorts {
  toEditor(json: string): void;
  toGateway(json: string): void;
}

/** Tracks the gateway's requests to the editor across connections, so that the user is asked only once. */
export class EditorRequests {
  readonly #ports: MessagePorts;
  readonly #requests = new Map<number, EditorRequest>();
  #lastId = 0;

  constructor(ports: MessagePorts) {
    this.#ports = ports;
  }

  /** Handles a request from the gateway. */
  asked(gatewayId: IdText, method: string, params: unknown): void {
    const { requestId, turnId } = asFields(asFields(params)["_meta"]);
    const sessionId = sessionIdOf(params);
    const waiting = this.#orphan(sessionId, asString(requestId));
    if (waiting !== undefined) {
      waiting.gatewayId = gatewayId;
      if (waiting.answer !== null) this.#ports.toGateway(answerText(gatewayId, waiting.answer));
      return;
    }
    const editorId = ++this.#lastId;
    const request = { editorId, sessionId, requestId: asString(requestId), turnId: asString(turnId), gatewayId, answer: null };
    this.#requests.set(editorId, request);
    this.#ports.toEditor(callText(String(editorId), method, params));
  }

  /** Handles a response from the editor. Responses to unknown requests are ignored. */
  answered(editorId: IdText, outcome: Outcome): void {
    const request = this.#requests.get(Number(editorId));
    if (request === undefined || request.answer !== null) return;
    request.answer = outcome;
    if (request.requestId === undefined) this.#requests.delete(request.editorId);
    if (request.gatewayId !== null) this.#ports.toGateway(answerText(request.gatewayId, outcome));
  }

  /** The gateway cancels a request. */
  cancelled(gatewayId: IdText): void {
    for (const request of this.#requests.values()) if (request.gatewayId === gatewayId) this.#drop(request);
  }

  /** The connection was lost. Requests with a `requestId` are kept, as the gateway may repeat them. */
  lost(): void {
    for (const request of this.#requests.values()) {
      request.gatewayId = null;
      if (request.requestId === undefined) this.#drop(request);
    }
  }

  /** A session was restored, and the gateway has repeated its open requests: drops all others. */
  restored(sessionId: string): void {
    this.#dropSettled((request) => request.sessionId === sessionId && request.gatewayId === null);
  }

  /** An event of a turn was received: the session's earlier turns have ended. */
  turnRuns(sessionId: string, turnId: string | undefined): void {
    if (turnId !== undefined) this.#dropSettled((request) => request.sessionId === sessionId && request.turnId !== turnId);
  }

  /** No requests will be repeated. */
  end(): void {
    this.#dropSettled(() => true);
  }

  #orphan(sessionId: string, requestId: string | undefined): EditorRequest | undefined {
    if (requestId === undefined) return undefined;
    return [...this.#requests.values()].find(
      (request) => request.gatewayId === null && request.sessionId === sessionId && request.requestId === requestId,
    );
  }

  /** Drops requests that were answered or have lost their connection. */
  #dropSettled(concerned: (request: EditorRequest) => boolean): void {
    for (const request of this.#requests.values()) {
      if ((request.gatewayId === null || request.answer !== null) && concerned(request)) this.#drop(request);
    }
  }

  #drop({ editorId, answer }: EditorRequest): void {
    this.#requests.delete(editorId);
    if (answer === null) this.#ports.toEditor(notificationText("$/cancel_request", { requestId: editorId }));
  }
}
