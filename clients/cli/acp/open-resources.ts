import { ConfigSubscriptions, scopeKey } from "./config-subscriptions.ts";
import type { OpenCall } from "./open-calls.ts";
import { errorCodeName } from "./rejection.ts";
import { asFields, asString, type Fields, type Outcome } from "./rpc-message.ts";
import { SessionCursors, sessionIdOf } from "./session-cursors.ts";

/** A call of the bridge that restores a session or subscription on a new connection. */
export interface RestoringCall {
  /** The session or subscription that it restores. Calls that need it wait. */
  readonly resource: string;
  readonly method: "session/resume" | "config/subscribe";
  readonly params: Fields;
  /** Handles the response. Returns a message to log and parameters for another attempt, if any. */
  readonly answered: (outcome: Outcome) => { readonly note?: string; readonly instead?: Fields } | undefined;
}

/** Returns the session or subscription that a call needs to be open; null if it needs none. Pure. */
export function resourceOf({ method, params }: Pick<OpenCall, "method" | "params">): string | null {
  if (method === "config/subscribe" || method === "config/unsubscribe") return subscriptionKey(params);
  const sessionId = sessionIdOf(params);
  return method.startsWith("config/") || sessionId === "" ? null : sessionKey(sessionId);
}

/** The editor's open sessions and subscriptions, to be restored on new connections. */
export class OpenResources {
  readonly #sessions = new SessionCursors();
  readonly #subscriptions = new ConfigSubscriptions();

  /** A call of the editor is sent. */
  sent(call: OpenCall): void {
    const { method, params } = call;
    switch (method) {
      case "session/load":
      case "session/resume":
        this.#sessions.began(call);
        break;
      case "session/prompt":
        this.#sessions.ranTurn(sessionIdOf(params), asFields(asFields(params)["_meta"])["clientTurnId"]);
        break;
      case "config/subscribe":
        if (!call.isRepeated) this.#subscriptions.began(params);
        break;
    }
  }

  /** A call of the editor was answered. */
  answered(call: OpenCall, outcome: Outcome): void {
    if ("error" in outcome) this.#rejected(call);
    else this.#succeeded(call, outcome.result);
  }

  /** The connection was lost. */
  lost(): void {
    this.#sessions.lost();
  }

  /** Handles a notification from the gateway. Returns whether it is new to the editor. */
  take(method: string, params: unknown): boolean {
    switch (method) {
      case "session/update":
        return this.#sessions.take(params);
      case "config/update":
        return this.#subscriptions.take(params);
      default:
        return true;
    }
  }

  /** Whether a call of the editor is opening a session. */
  isOpening(call: OpenCall): boolean {
    return this.#sessions.isOpening(call);
  }

  /**
   * Returns a call in the form in which it is sent. If it opens a session whose history was partly sent to the editor, it becomes a
   * `session/resume` for the rest.
   */
  formOf(call: OpenCall): Pick<OpenCall, "method" | "params"> {
    const params = this.#sessions.resumeParams(call);
    return params === null ? call : { method: "session/resume", params };
  }

  /**
   * Returns the calls that restore sessions and subscriptions on a new connection, except for those that the editor is opening
   * itself.
   */
  toRestore(): RestoringCall[] {
    return [
      ...this.#sessions.open.map((sessionId) => this.#resume(sessionId)),
      ...this.#subscriptions.toResume.map((params) => subscribe(params)),
    ];
  }

  /** Returns the call that restores a session after the editor's own call failed; null if the editor does not have it open. */
  toRestoreAfter({ params }: OpenCall): RestoringCall | null {
    const sessionId = sessionIdOf(params);
    return this.#sessions.open.includes(sessionId) ? this.#resume(sessionId) : null;
  }

  #resume(sessionId: string): RestoringCall {
    return {
      resource: sessionKey(sessionId),
      method: "session/resume",
      params: this.#sessions.get(sessionId)?.resumeParams(sessionId) ?? {},
      answered: (outcome) => {
        if ("result" in outcome) this.#sessions.get(sessionId)?.opened(outcome.result);
        else if (errorCodeName(outcome) === "SESSION_NOT_FOUND") this.#sessions.closed(sessionId);
        else return { note: `Failed to restore a session: ${outcome.error.message}` };
        return undefined;
      },
    };
  }

  #rejected(call: OpenCall): void {
    if (call.method === "config/subscribe") this.#subscriptions.rejected(call.params);
    else this.#sessions.failed(call);
  }

  #succeeded(call: OpenCall, result: unknown): void {
    const { method, params } = call;
    switch (method) {
      case "session/new":
      case "session/load":
      case "session/resume":
        this.#sessions.opened(call, result);
        break;
      case "session/close":
      case "session/delete":
        this.#sessions.closed(sessionIdOf(params));
        break;
      case "session/prompt":
        this.#sessions.ranTurn(sessionIdOf(params), turnIdOf(result));
        break;
      case "logout":
        this.#sessions.closedAll();
        this.#subscriptions.endedAll();
        break;
      case "config/subscribe":
        this.#subscriptions.taken(params, result);
        break;
      case "config/unsubscribe":
        this.#subscriptions.ended(params);
        break;
    }
  }
}

/** Returns the turn ID in the response to a `session/prompt`. */
function turnIdOf(result: unknown): string | undefined {
  return asString(asFields(asFields(result)["_meta"])["turnId"]);
}

function sessionKey(sessionId: string): string {
  return `session ${sessionId}`;
}

function subscriptionKey(params: unknown): string {
  return `subscription ${scopeKey(params)}`;
}

function subscribe(params: Fields): RestoringCall {
  return {
    resource: subscriptionKey(params),
    method: "config/subscribe",
    params,
    answered: (outcome) => {
      if ("result" in outcome) return undefined;
      if (errorCodeName(outcome) !== "COMPACTED") return { note: `Failed to restore a subscription: ${outcome.error.message}` };
      return { note: "Missed configuration changes that are no longer available", instead: { ...params, since: undefined } };
    },
  };
}
