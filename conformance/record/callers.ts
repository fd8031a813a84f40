import { findOperation } from "../monitors/rest-shape.ts";
import type { Spec } from "../spec/spec.ts";
import type { Json, ServiceName } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import type { Observed, RequestHead } from "./relay/recording.ts";

/** Identity of steps without `as`. */
const DEFAULTS: Readonly<Record<ServiceName, string>> = { gateway: "owner", concordance: "full" };
const UNAUTHENTICATED = 401;

/** Determines the service and the identity of each observation. */
export class Callers {
  readonly #spec: Spec;
  /** Identities by token. */
  readonly #names: ReadonlyMap<string, string>;
  readonly #fallback: ServiceName;
  /** True if the server accepts clients without a token. */
  readonly #isDevelopment: boolean;

  constructor(spec: Spec, observed: readonly Observed[], names: ReadonlyMap<string, string>) {
    this.#spec = spec;
    const begun = observed.filter((one) => one.kind === "opened" || one.kind === "request");
    this.#fallback = begun.some((one) => this.#certain(one) === "concordance") ? "concordance" : "gateway";
    this.#names = new Map([...rolesOf(observed), ...names]);
    this.#isDevelopment = begun.some((one) => one.token === null && this.#isLetIn(one, observed));
  }

  service(one: RequestHead): ServiceName {
    return this.#certain(one) ?? this.#fallback;
  }

  /** Returns the name of the identity that a token belongs to. */
  identity(token: string): string {
    return this.#names.get(token) ?? DEFAULTS[this.#fallback];
  }

  /** Returns the fields of a step that identify its caller and server. */
  caller(one: RequestHead): { as?: string | null; service?: ServiceName } {
    const service = this.service(one);
    const as = one.token === null ? (this.#isDevelopment ? DEFAULTS[service] : null) : (this.#names.get(one.token) ?? DEFAULTS[service]);
    return { ...(as === DEFAULTS[service] ? {} : { as }), ...(service === "gateway" ? {} : { service }) };
  }

  #certain(one: RequestHead): ServiceName | undefined {
    const path = one.path.split("?")[0];
    const method = "method" in one ? String(one.method) : "GET";
    const [inGateway, inConcordance] = [this.#spec.gateway, this.#spec.concordance].map(
      (protocol) => protocol.sockets.some((socket) => socket.path === path) || findOperation(protocol, method, one.path) !== undefined,
    );
    if (inGateway === inConcordance) return undefined;
    return inGateway ? "gateway" : "concordance";
  }

  /** Returns true if the server accepted a client without a token. */
  #isLetIn(one: Extract<Observed, { kind: "opened" | "request" }>, observed: readonly Observed[]): boolean {
    if (one.kind === "request" || one.isSse) {
      const operation = findOperation(this.#spec.gateway, one.kind === "request" ? one.method : "GET", one.path);
      return operation?.authenticated === true && !(one.kind === "request" && one.answer.status === UNAUTHENTICATED);
    }
    const own = observed.filter((other) => "on" in other && other.on === one.on);
    const asked = own.findIndex((other) => other.kind === "sent" && /"(type|method)"\s*:\s*"authenticate"/.test(other.text));
    const before = own.slice(0, asked < 0 ? own.length : asked);
    return before.some((other) => other.kind === "received" && isGreeting(other.frame));
  }
}

function isGreeting(frame: Json): boolean {
  if (!isObject(frame)) return false;
  return frame["type"] === "authenticated" || (isObject(frame["result"]) && typeof frame["result"]["sessionId"] === "string");
}

/** Returns the tokens used for authentication with the role granted by the server, which names the identity. */
function rolesOf(observed: readonly Observed[]): [string, string][] {
  const tokens = new Map<string, string>();
  return observed.flatMap((one): [string, string][] => {
    if (one.kind === "opened" && one.token !== null) tokens.set(one.on, one.token);
    if (one.kind === "sent") {
      const token = tokensIn(one.text)[0];
      if (token !== undefined) tokens.set(one.on, token);
    }
    if (one.kind !== "received" || !isObject(one.frame) || one.frame["type"] !== "authenticated") return [];
    const { identity } = one.frame;
    const token = tokens.get(one.on);
    return token !== undefined && isObject(identity) ? [[token, String(identity["role"])]] : [];
  });
}

/** Returns the tokens in an authentication message. */
export function tokensIn(text: string): string[] {
  let frame: Json;
  try {
    frame = JSON.parse(text) as Json;
  } catch {
    return [];
  }
  if (!isObject(frame)) return [];
  if (frame["type"] === "authenticate" && typeof frame["token"] === "string") return [frame["token"]];
  const { method, params } = frame;
  const meta = isObject(params) ? params["_meta"] : undefined;
  return method === "authenticate" && isObject(meta) && typeof meta["token"] === "string" ? [meta["token"]] : [];
}

/** Returns all observed tokens. */
export function tokensOf(observed: readonly Observed[]): string[] {
  const found = observed.flatMap((one) => {
    if (one.kind === "sent") return tokensIn(one.text);
    return "token" in one && one.token !== null ? [one.token] : [];
  });
  return [...new Set(found)];
}
