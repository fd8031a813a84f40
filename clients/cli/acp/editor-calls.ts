import { cancellationOf, isConditionalWrite, type OpenCall, OpenCalls, outcomeOfLostAnswer, textOfCall } from "./open-calls.ts";
import { type OpenResources, type RestoringCall, resourceOf } from "./open-resources.ts";
import { errorCodeName, outcomeUnknown, rejection, retryDelayOf, withUnknownOutcome } from "./rejection.ts";
import { Restoration } from "./restoration.ts";
import { answerText, type IdText, notificationText, type Outcome } from "./rpc-message.ts";
import { sessionIdOf } from "./session-cursors.ts";

/** Side effects of the editor's calls. */
export interface EditorCallsPorts {
  toEditor(json: string): void;
  /** Called only while there is a connection. */
  toGateway(json: string): void;
  note(message: string): void;
  /** Runs a function after a delay in ms. Returns a function that cancels it. */
  schedule(delayMs: number, run: () => void): () => void;
  /** All calls were answered. */
  idle(): void;
  /** The gateway has answered a call. Called before the editor receives the response. */
  answered(call: OpenCall, outcome: Outcome): void;
  /** A session was restored, or cannot be. */
  restored(sessionId: string): void;
}

/** Calls that do not need the session or subscription in their parameters to be open. */
const NEEDS_NOTHING_OPEN: ReadonlySet<string> = new Set([
  "session/load",
  "session/resume",
  "session/delete",
  "session/set_title",
  "config/subscribe",
  "config/unsubscribe",
]);

/**
 * Tracks the editor's calls across connections: sends each call once the session or subscription that it needs is open, repeats it
 * if its response was lost, and answers it exactly once.
 */
export class EditorCalls {
  readonly #ports: EditorCallsPorts;
  readonly #open = new OpenCalls();
  readonly #resources: OpenResources;
  readonly #restoration: Restoration;
  /** Whether messages pass. */
  #isConnected = false;
  /** Functions that cancel the delayed actions of this connection. */
  readonly #later = new Set<() => void>();

  constructor(ports: EditorCallsPorts, resources: OpenResources) {
    this.#ports = ports;
    this.#resources = resources;
    this.#restoration = new Restoration({
      callGateway: (method, params, answered) => this.callGateway(method, params, answered),
      later: (delayMs, run) => this.#doLater(delayMs, run),
      note: (message) => ports.note(message),
      restored: (restoring, outcome) => this.#restored(restoring, outcome),
    });
  }

  /** Number of calls without a response. */
  get size(): number {
    return this.#open.size;
  }

  /** Total size of the calls that wait for a connection, in bytes. */
  get waitingBytes(): number {
    return this.#open.waitingBytes;
  }

  /** Adds a call without sending it. */
  add(editorId: IdText, method: string, params: unknown): OpenCall {
    return this.#open.add(editorId, method, params);
  }

  /** Whether a call can be sent now. */
  passes(call: OpenCall): boolean {
    return this.#isConnected && !this.#restoration.isClosed(resourceOf(call));
  }

  /** Sends a call. */
  send(call: OpenCall): void {
    call.standing = "sent";
    call.waitingBytes = 0;
    this.#resources.sent(call);
    this.#ports.toGateway(textOfCall({ gatewayId: call.gatewayId, ...this.#resources.formOf(call) }));
    if (call.isCancelled) this.#ports.toGateway(cancellationOf(call));
  }

  /** Sends a call of the bridge itself. It is dropped when the connection is lost. */
  callGateway(method: string, params: unknown, answered: (outcome: Outcome) => void): void {
    this.#ports.toGateway(this.#open.own(method, params, answered));
  }

  /** The editor cancels a call. If the gateway may know the call, it is cancelled there, also on later connections. */
  cancel(editorId: IdText): void {
    const call = this.#open.byEditorId(editorId);
    if (call !== undefined && call.method !== "initialize") this.#cancel(call);
  }

  /**
   * The editor cancels its prompts in a session. If it has none, the cancellation is for the turn it sees, and is passed on only if
   * the session is open now. Later another turn may be running.
   */
  stop(params: unknown): void {
    const resource = resourceOf({ method: "session/cancel", params });
    const prompts = this.#open.inOrder().filter((call) => call.method === "session/prompt" && resourceOf(call) === resource);
    if (prompts.length > 0) for (const prompt of prompts) this.#cancel(prompt);
    else if (this.#isConnected && !this.#restoration.isClosed(resource)) this.#ports.toGateway(notificationText("session/cancel", params));
    else this.#ports.note("Ignored session/cancel, as the session is not open");
  }

  /** Messages pass again. Restores sessions and subscriptions first. */
  connected(): void {
    this.#isConnected = true;
    for (const call of this.#open.inOrder()) {
      const resource = resourceOf(call);
      if (resource === null || !this.#resources.isOpening(call)) continue;
      this.#restoration.beginBy(call, resource);
      this.send(call);
    }
    for (const restoring of this.#resources.toRestore()) this.#restoration.begin(restoring);
    this.#sendWaiting();
  }

  /**
   * The connection was lost.
   *
   * @param isProtocolError whether the gateway closed it because of a message, which must then not be repeated
   */
  lost(isProtocolError: boolean): void {
    this.#isConnected = false;
    this.#open.lost();
    this.#resources.lost();
    this.#restoration.lost();
    this.end();
    for (const call of this.#open.inOrder()) {
      if (!call.isRepeated || !(isProtocolError || outcomeOfLostAnswer(call) === "unknown")) continue;
      const outcome = outcomeUnknown(call.method);
      this.#resources.answered(call, outcome);
      this.settle(call, outcome);
    }
  }

  /** Cancels the delayed actions of this connection. */
  end(): void {
    for (const cancel of this.#later) cancel();
    this.#later.clear();
  }

  /** Handles a response from the gateway. */
  answered(id: IdText, outcome: Outcome): void {
    if (this.#open.settleOwn(id, outcome)) return;
    const call = this.#open.byGatewayId(id);
    if (call === undefined) this.#ports.note(`The gateway answered an unknown call: ${JSON.stringify(outcome)}`);
    else if (!this.#wasRejectedOnShutdown(call, outcome)) this.#finish(call, outcome);
  }

  /** Answers the editor, unless the call was already answered. */
  settle(call: OpenCall, outcome: Outcome): void {
    if (!this.#open.settle(call)) return;
    this.#ports.toEditor(answerText(call.editorId, outcome));
    if (this.#open.size === 0) this.#ports.idle();
  }

  settleAll(outcome: Outcome): void {
    for (const call of this.#open.inOrder()) this.settle(call, outcome);
  }

  #cancel(call: OpenCall): void {
    call.isCancelled = true;
    if (call.standing === "sent") this.#ports.toGateway(cancellationOf(call));
    else if (!call.isRepeated) this.settle(call, outcomeOfCancelled(call));
  }

  /** Whether the call must be sent again later instead of being answered. */
  #wasRejectedOnShutdown(call: OpenCall, outcome: Outcome): boolean {
    const delay = call.isRepeated ? retryDelayOf(outcome) : null;
    if (delay !== null) {
      // The call may have started on an earlier connection, so the editor must not see an error.
      call.standing = "postponed";
      this.#doLater(delay, () => {
        call.standing = "waits";
        this.#sendWaiting();
      });
      return true;
    }
    if (errorCodeName(outcome) !== "SHUTTING_DOWN" || call.wasRejectedOnShutdown) return false;
    // The call had no effect. The response of the next gateway is final.
    call.standing = "postponed";
    call.wasRejectedOnShutdown = true;
    if (call.isCancelled && !call.isRepeated) this.settle(call, outcomeOfCancelled(call));
    return true;
  }

  /** Updates the state for later connections, and passes the response on. */
  #finish(call: OpenCall, outcome: Outcome): void {
    this.#resources.answered(call, outcome);
    this.#ports.answered(call, outcome);
    const isUncertain = call.isRepeated && isConditionalWrite(call.method, call.params) && errorCodeName(outcome) === "VERSION_CONFLICT";
    this.settle(call, isUncertain && "error" in outcome ? withUnknownOutcome(outcome) : outcome);
    if (!this.#restoration.endBy(call, resourceOf(call))) return;
    const again = "error" in outcome ? this.#resources.toRestoreAfter(call) : null;
    if (again === null) this.#sendWaiting();
    else this.#restoration.begin(again);
  }

  #restored({ resource, method, params }: RestoringCall, outcome: Outcome): void {
    if (method === "session/resume") this.#ports.restored(sessionIdOf(params));
    if ("error" in outcome) {
      for (const call of this.#open.inOrder()) {
        if (call.standing === "waits" && resourceOf(call) === resource && !NEEDS_NOTHING_OPEN.has(call.method)) this.settle(call, outcome);
      }
    }
    this.#sendWaiting();
  }

  #sendWaiting(): void {
    for (const call of this.#open.inOrder()) if (call.standing === "waits" && this.passes(call)) this.send(call);
  }

  #doLater(delayMs: number, run: () => void): void {
    const cancel = this.#ports.schedule(delayMs, () => {
      this.#later.delete(cancel);
      run();
    });
    this.#later.add(cancel);
  }
}

/** The response to a call that was cancelled before it was sent. */
function outcomeOfCancelled({ method }: OpenCall): Outcome {
  if (method === "session/prompt") return { result: { stopReason: "cancelled" } };
  return rejection("REQUEST_CANCELLED", "The call was cancelled before it was sent.");
}
