import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { Ajv2020, type ValidateFunction } from "ajv/dist/2020.js";
import { QUICK_COMPILATION } from "../spec/schemas.ts";
import type { JsonObject } from "../trace/format.ts";
import type { Monitor, Violation } from "./monitor.ts";

const SCHEMA = fileURLToPath(import.meta.resolve("@agentclientprotocol/sdk/schema/v1/schema.json"));

/** Methods that the published schema does not define: extensions, and those of JSON-RPC itself. */
const FREE = /^(_|\$\/)/;

interface Definition {
  "x-side"?: string;
  "x-method"?: string;
}

/** Checks that all frames sent by the gateway on `/acp` match the published schema of the Agent Client Protocol. */
export class AcpSchema implements Monitor {
  readonly #published = publishedSchema();
  readonly #calls = new Map<string, string>();
  /** Notifications that this project's spec adds. */
  readonly #added: ReadonlySet<string>;

  constructor({ notifications }: ProtocolModel) {
    this.#added = new Set(notifications.map(({ name }) => name));
  }

  sent({ id, method }: JsonObject): void {
    if (id !== undefined && typeof method === "string") this.#calls.set(JSON.stringify(id), method);
  }

  received(frame: JsonObject): Violation[] {
    const { method, params, id, result } = frame;
    if (typeof method === "string") {
      const key = `client ${method} ${id === undefined ? "Notification" : "Request"}`;
      if (this.#published.has(key)) return this.#check(key, params);
      if (this.#added.has(method) || FREE.test(method)) return [];
      return [{ rule: "ACP-SCHEMA-1", what: `Clients have no method or notification \`${method}\`.`, received: frame }];
    }
    if (result === undefined) return [];
    return this.#check(`agent ${this.#calls.get(JSON.stringify(id ?? null)) ?? ""} Response`, result);
  }

  #check(key: string, value: unknown): Violation[] {
    const validate = this.#published.get(key)?.();
    if (validate === undefined || validate(value)) return [];
    return (validate.errors ?? []).map(({ instancePath, message }) => ({
      rule: "ACP-SCHEMA-1",
      what: `${instancePath || "The whole"} of ${key} ${message}.`,
      received: value,
    }));
  }
}

type Validators = ReadonlyMap<string, () => ValidateFunction | undefined>;

let published: Validators | undefined;

/** Validators of the published types, each compiled on first use. The key consists of the called side, the method and the kind of type. */
function publishedSchema(): Validators {
  if (published !== undefined) return published;
  const schema = JSON.parse(readFileSync(SCHEMA, "utf8")) as { $defs: Record<string, Definition> };
  const ajv = new Ajv2020(QUICK_COMPILATION);
  ajv.addSchema({ $id: "acp", $defs: schema.$defs });
  published = new Map(
    Object.entries(schema.$defs).flatMap(([name, { "x-side": side, "x-method": method }]) => {
      const kind = /(Request|Notification|Response)$/.exec(name)?.[1];
      const compile = () => ajv.getSchema(`acp#/$defs/${name}`) as ValidateFunction | undefined;
      return kind && side && method ? [[`${side} ${method} ${kind}`, compile]] : [];
    }),
  );
  return published;
}
