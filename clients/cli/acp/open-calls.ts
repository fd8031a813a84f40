import { asFields, callText, type IdText, notificationText, type Outcome } from "./rpc-message.ts";

/**
 * State of a call on the current connection:
 *
 * - `waits`: it is sent once the session or subscription that it needs is open.
 * - `sent`: it was sent.
 * - `postponed`: the gateway has deferred it to a later time or to the next connection.
 */
export type CallState = "waits" | "sent" | "postponed";

/** A call of the editor without a response yet. */
export interface OpenCall {
  /** The call's ID in messages to the gateway. */
  readonly gatewayId: number;
  /** The call's ID in messages to the editor. */
  readonly editorId: IdText;
  readonly method: string;
  readonly params: unknown;
  standing: CallState;
  /** Whether it was sent on a connection that was lost. */
  isRepeated: boolean;
  /** Whether a gateway rejected it because it was shutting down. */
  wasRejectedOnShutdown: boolean;
  /**
   * Whether the editor has cancelled it or stopped its turn. The cancellation is sent on every connection on which the call is
   * sent.
   */
  isCancelled: boolean;
  /** Size of the call while it waits for a connection, in bytes. */
  waitingBytes: number;
}

/** Returns the JSON of a call to the gateway. */
export function textOfCall({ gatewayId, method, params }: Pick<OpenCall, "gatewayId" | "method" | "params">): string {
  return callText(String(gatewayId), method, params);
}

/** Returns the JSON of a call's cancellation. */
export function cancellationOf({ gatewayId }: OpenCall): string {
  return notificationText("$/cancel_request", { requestId: gatewayId });
}

/** Treatment of a call whose response was lost: send it again, or report an unknown outcome. */
export type LostCallPolicy = "again" | "unknown";

/** Methods that are safe to repeat. */
const REPEATABLE: ReadonlySet<string> = new Set([
  "authenticate",
  "logout",
  // A repetition may create a second, empty session. That is better than failing to create one.
  "session/new",
  "session/load",
  "session/resume",
  "session/list",
  "session/delete",
  "session/close",
  "session/set_title",
  "session/set_mode",
  "session/set_config_option",
  // The gateway recognizes it by its clientTurnId.
  "session/prompt",
  "config/get",
  "config/list",
  "config/subscribe",
  "config/unsubscribe",
]);

/** Returns what to do with a call whose response was lost. Pure. */
export function outcomeOfLostAnswer({ method, params }: Pick<OpenCall, "method" | "params">): LostCallPolicy {
  return REPEATABLE.has(method) || isConditionalWrite(method, params) ? "again" : "unknown";
}

/** Whether a call is a write whose condition can hold only once. Pure. */
export function isConditionalWrite(method: string, params: unknown): boolean {
  switch (method) {
    case "config/set":
    case "config/delete":
      return holdsOnce(params);
    case "config/batch": {
      const { operations } = asFields(params);
      return Array.isArray(operations) && operations.some(holdsOnce);
    }
    default:
      return false;
  }
}

/**
 * An entry never returns to an earlier version. But with `cas: 0`, "no entry exists" holds again once the entry is deleted or
 * expires.
 */
function holdsOnce(operation: unknown): boolean {
  const { cas } = asFields(operation);
  return typeof cas === "number" && cas > 0;
}

/** Calls that are waiting for responses of the gateway: the editor's and the bridge's own. */
export class OpenCalls {
  readonly #editors = new Map<number, OpenCall>();
  readonly #own = new Map<number, (outcome: Outcome) => void>();
  #lastId = 0;

  /** Number of calls of the editor. */
  get size(): number {
    return this.#editors.size;
  }

  /** Total size of the calls that wait for a connection, in bytes. */
  get waitingBytes(): number {
    return this.inOrder().reduce((sum, { waitingBytes }) => sum + waitingBytes, 0);
  }

  /** Adds a call of the editor. */
  add(editorId: IdText, method: string, params: unknown): OpenCall {
    const gatewayId = ++this.#lastId;
    const progress = { standing: "waits", isRepeated: false, wasRejectedOnShutdown: false, isCancelled: false, waitingBytes: 0 } as const;
    const call: OpenCall = { gatewayId, editorId, method, params, ...progress };
    this.#editors.set(call.gatewayId, call);
    return call;
  }

  /** Adds a call of the bridge itself. Returns its JSON. It is dropped when the connection is lost. */
  own(method: string, params: unknown, answered: (outcome: Outcome) => void): string {
    const id = ++this.#lastId;
    this.#own.set(id, answered);
    return callText(String(id), method, params);
  }

  /** Returns the editor's calls in their original order. */
  inOrder(): OpenCall[] {
    return [...this.#editors.values()];
  }

  /** Returns the editor's last call with this ID; undefined if there is none. */
  byEditorId(id: IdText): OpenCall | undefined {
    return this.inOrder().findLast(({ editorId }) => editorId === id);
  }

  byGatewayId(id: IdText): OpenCall | undefined {
    return this.#editors.get(Number(id));
  }

  /** Removes a call. Returns false if it was removed before. */
  settle({ gatewayId }: OpenCall): boolean {
    return this.#editors.delete(gatewayId);
  }

  /** Handles the response to a call of the bridge itself. Returns false if it is none. */
  settleOwn(id: IdText, outcome: Outcome): boolean {
    const answered = this.#own.get(Number(id));
    if (answered === undefined) return false;
    this.#own.delete(Number(id));
    answered(outcome);
    return true;
  }

  /** The connection was lost: drops the bridge's own calls, and marks sent calls as repeated. */
  lost(): void {
    this.#own.clear();
    for (const call of this.#editors.values()) {
      if (call.standing === "sent") call.isRepeated = true;
      call.standing = "waits";
    }
  }
}
