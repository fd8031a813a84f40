import type { IncomingMessage } from "node:http";
import type { Json } from "../../trace/format.ts";
import type { HttpResponse } from "../../wire/peer.ts";

const LETTERS = 26;
const FIRST_LETTER = 97;
/** Kinds of observations caused by a client. */
const CLIENT_ACTIONS = ["opened", "refused", "sent", "sentBinary"];

/** Prefix of a token that is offered as a subprotocol. */
export const BEARER_PREFIX = "bearer.";

/** Request headers that affect the response. */
const RECORDED_HEADERS =
  /^(accept|content-type|idempotency-key|if-match|if-none-match|last-event-id|range|tus-resumable|upload-.*|x-request-id|acp-.*|x-csrf-.*)$/;
const DEFAULT_HEADER_VALUES: Readonly<Record<string, RegExp>> = {
  accept: /^\*\/\*$|^application\/json/,
  "content-type": /^application\/json/,
};
const BEARER_TOKEN = /^Bearer (.+)$/i;

/** All observations in order, with the number of ended connections. */
export class Recording {
  readonly observed: Observed[] = [];
  readonly #onEnded: (ended: number) => void;
  #named = 0;
  /** Number of client actions so far. */
  #actions = 0;
  #ended = 0;

  /** @param onEnded called with the number of ended connections whenever one ends */
  constructor(onEnded: (ended: number) => void = () => undefined) {
    this.#onEnded = onEnded;
  }

  /** Returns the name of a new connection: a, b, … z, a2, … */
  name(): string {
    const number = this.#named++;
    const round = Math.floor(number / LETTERS);
    return `${String.fromCharCode(FIRST_LETTER + (number % LETTERS))}${round === 0 ? "" : round + 1}`;
  }

  /**
   * Reserves the position of a request that starts now, since server frames received before its response may result from it. If
   * clients do anything else before the response, the request is recorded at the position of the response, because those frames
   * may result from the other action.
   */
  place(): (observed: Observed) => void {
    const actions = ++this.#actions;
    const index = this.observed.length;
    return (observed) => this.observed.splice(actions === this.#actions ? index : this.observed.length, 0, observed);
  }

  add(observed: Observed): void {
    if (CLIENT_ACTIONS.includes(observed.kind)) this.#actions += 1;
    this.observed.push(observed);
    if (observed.kind === "closed") this.#onEnded(++this.#ended);
  }
}

/** Head of a request or of an upgrade. */
export interface RequestHead {
  path: string;
  /** Client headers with lower-case names, without tokens and without headers that every client sends. */
  headers: Record<string, string>;
  /** Token of the request; null if it has none. */
  token: string | null;
}

/** An observation between a client and a server. */
export type Observed =
  | ({ kind: "opened"; on: string; offer: string[]; isSse: boolean; subprotocol: string } & RequestHead)
  | ({ kind: "refused"; on: string; offer: string[]; answer: HttpResponse } & RequestHead)
  | { kind: "sent"; on: string; text: string }
  | { kind: "sentBinary"; on: string; base64: string }
  | { kind: "received"; on: string; frame: Json }
  | { kind: "closed"; on: string; by: "client" | "server"; code: number }
  | ({ kind: "request"; method: string; body: string; answer: HttpResponse } & RequestHead);

/** Returns the parts of a request head that matter for a trace. */
export function requestHeadOf(request: IncomingMessage): RequestHead {
  const headers = Object.fromEntries(
    Object.entries(request.headers).flatMap(([name, value]) => {
      const text = [value].flat().join(", ");
      return RECORDED_HEADERS.test(name) && !DEFAULT_HEADER_VALUES[name]?.test(text) ? [[name, text]] : [];
    }),
  );
  return { path: request.url ?? "/", headers, token: requestToken(request) };
}

/** Returns the subprotocols offered by a client. */
export function offeredSubprotocols(request: IncomingMessage): string[] {
  return (request.headers["sec-websocket-protocol"] ?? "")
    .split(",")
    .map((one) => one.trim())
    .filter((one) => one !== "");
}

function requestToken(request: IncomingMessage): string | null {
  const header = BEARER_TOKEN.exec(request.headers.authorization ?? "")?.[1];
  const offered = offeredSubprotocols(request).find((one) => one.startsWith(BEARER_PREFIX));
  return header ?? offered?.slice(BEARER_PREFIX.length) ?? null;
}
