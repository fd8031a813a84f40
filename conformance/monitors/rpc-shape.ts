import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Schemas } from "../spec/schemas.ts";
import type { JsonObject } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import type { Monitor, Violation } from "./monitor.ts";
import { exposesInternals } from "./monitor.ts";

/** Rules to report for violations on a JSON-RPC connection. */
export interface RpcRules {
  /** A response matches no call, or a call was answered twice. */
  correlation: string;
  /** A result or notification does not match its schema. */
  shape: string;
  /** An error has no documented code. */
  error: string;
  /** An error message exposes server internals. */
  words: string;
}

/** Checks that JSON-RPC responses match calls, and that results, errors and notifications match the spec. */
export class RpcShape implements Monitor {
  readonly #protocol: ProtocolModel;
  readonly #schemas: Schemas;
  readonly #rules: RpcRules;
  /** Called methods by the id of the call as JSON; null once answered. */
  readonly #calls = new Map<string, string | null>();

  constructor(protocol: ProtocolModel, schemas: Schemas, rules: RpcRules) {
    this.#protocol = protocol;
    this.#schemas = schemas;
    this.#rules = rules;
  }

  sent({ id, method }: JsonObject): void {
    if (id !== undefined && typeof method === "string") this.#calls.set(JSON.stringify(id), method);
  }

  received(frame: JsonObject): Violation[] {
    if (frame["jsonrpc"] !== "2.0") {
      return [{ rule: this.#rules.shape, what: "The frame is not a JSON-RPC 2.0 message.", expected: "2.0", received: frame["jsonrpc"] }];
    }
    const { method, id } = frame;
    if (typeof method === "string") return this.#notification(method, frame);
    const key = JSON.stringify(id ?? null);
    const called = this.#calls.get(key);
    const isError = frame["error"] !== undefined;
    // The error for an unreadable message has the id null and matches no call.
    if (called === undefined && !(isError && id === null)) {
      return [{ rule: this.#rules.correlation, what: `No call was made with the id ${key}.`, received: frame }];
    }
    if (called === null) return [{ rule: this.#rules.correlation, what: `The call ${key} was answered twice.`, received: frame }];
    if (called !== undefined) this.#calls.set(key, null);
    return isError ? this.#error(frame["error"]) : this.#result(called ?? "", frame["result"]);
  }

  #notification(name: string, frame: JsonObject): Violation[] {
    const notification = this.#protocol.notifications.find((one) => one.name === name);
    return notification === undefined ? [] : this.#shape(notification.params, `the parameters of \`${name}\``, frame["params"]);
  }

  #result(called: string, result: unknown): Violation[] {
    const method = this.#protocol.methods.find(({ name }) => name === called);
    return method === undefined ? [] : this.#shape(method.result, `the result of \`${called}\``, result);
  }

  #error(error: unknown): Violation[] {
    const code = isObject(error) ? error["code"] : undefined;
    const name = isObject(error) && isObject(error["data"]) ? error["data"]["code"] : undefined;
    const known = this.#protocol.errorCodes.find((one) => one.name === name);
    if (known === undefined || known.rpcCode !== code) {
      return [{ rule: this.#rules.error, what: "The number and name of the error do not match the spec.", received: error }];
    }
    const message = isObject(error) ? error["message"] : undefined;
    if (typeof message === "string" && message !== "" && !exposesInternals(message)) return [];
    return [{ rule: this.#rules.words, what: "The error message is missing or exposes server internals.", received: error }];
  }

  #shape(type: string, what: string, value: unknown): Violation[] {
    return this.#schemas.errorsOf(type, value).map(({ path, message, received }) => ({
      rule: this.#rules.shape,
      what: `${path || "the whole"} of ${what} ${message}.`,
      received,
    }));
  }
}
