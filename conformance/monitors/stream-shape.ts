import type { JsonSchema, OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Schemas } from "../spec/schemas.ts";
import type { JsonObject } from "../trace/format.ts";
import type { Monitor, Violation } from "./monitor.ts";

const RULE = "REST-SHAPE-1";

/** Checks that each server-sent event is one that its endpoint declares. */
export class StreamShape implements Monitor {
  /** Schemas by the constant `type` of their events. The key of entries, which have any type, is undefined. */
  readonly #declared: ReadonlyMap<unknown, JsonSchema>;
  readonly #schemas: Schemas;

  constructor({ $defs }: ProtocolModel, schemas: Schemas, operation: OperationModel | undefined) {
    const definitionOf = (schema?: JsonSchema) => $defs[schema?.$ref?.slice("#/$defs/".length) ?? ""];
    const members = operation?.responses.flatMap(({ events }) => definitionOf(events)?.anyOf ?? []) ?? [];
    this.#declared = new Map(members.map((member) => [definitionOf(member)?.properties?.["type"]?.const, member]));
    this.#schemas = schemas;
  }

  received({ event, data }: JsonObject): Violation[] {
    if (data === undefined || this.#declared.size === 0) return [];
    const schema = this.#declared.get(event) ?? this.#declared.get(undefined);
    if (schema === undefined) return [{ rule: RULE, what: `The endpoint declares no event "${event}".`, received: data }];
    return this.#schemas
      .errorsOfSchema(schema, data)
      .map(({ path, message, received }) => ({ rule: RULE, what: `${path || "the data"} of \`${event}\` ${message}.`, received }));
  }
}
