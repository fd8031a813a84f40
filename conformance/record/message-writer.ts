import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import type { Json } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import type { ClientValues } from "./client-values.ts";
import type { KnownValues } from "./known-values.ts";
import { piecesOf, reference } from "./known-values.ts";
import type { Shapes } from "./shapes.ts";

const PLACES = ["Seq", "Count", "Revision", "ConfigRevision"];

/** Values that a trace generates before sending them. */
export type GeneratedValues = Record<string, Json>;

/** Writes the messages sent by a client. Replaces values specific to the recorded conversation by variables. */
export class MessageWriter {
  readonly #known: KnownValues;
  readonly #clientValues: ClientValues;
  readonly #identityOf: (token: string) => string;
  /** Variables to set before the next step. */
  made: GeneratedValues = {};

  constructor(known: KnownValues, clientValues: ClientValues, identityOf: (token: string) => string) {
    this.#known = known;
    this.#clientValues = clientValues;
    this.#identityOf = identityOf;
  }

  write(shapes: Shapes, schema: JsonSchema | null | undefined, value: Json): Json {
    const shape = shapes.of(schema, value);
    if (Array.isArray(value)) return value.map((one) => this.write(shapes, shape.schema.items, one));
    if (isObject(value)) {
      const entries = Object.entries(value).map(([name, one]): [string, Json] => [
        this.text(name),
        this.write(shapes, shapes.property(shape, name), one),
      ]);
      return Object.fromEntries(entries);
    }
    if (typeof value === "string") return this.#string(value, shape.type);
    const place = typeof value === "number" && PLACES.includes(shape.type) ? this.#clientValues.place(value) : null;
    if (place !== null) return reference(place);
    this.#clientValues.add(value);
    return value;
  }

  /** Returns a text with variables filled in. The trace generates a new UUID for each one chosen by the client. */
  text(value: string): string {
    const clean = this.#clientValues.withoutTokens(value);
    this.#clientValues.add(clean);
    return piecesOf(clean, this.#known)
      .map((piece) => {
        if (piece.kind === "variable") return reference(piece.name);
        if (piece.kind === "uuid") return reference(this.#known.get("", piece.text) ?? this.#ownUuid(piece.text));
        return piece.text.replaceAll("${", () => `${reference(this.#dollar())}{`);
      })
      .join("");
  }

  /** Returns the variable for a value of a kind, or its text if it has none. */
  valueOf(kind: string, value: string): string {
    const known = this.#known.get(kind, value);
    return known === undefined ? this.text(value) : reference(known);
  }

  /** Returns the variables to set for everything written since the last call. */
  takeMade(): GeneratedValues | null {
    const { made } = this;
    this.made = {};
    return Object.keys(made).length === 0 ? null : made;
  }

  #string(value: string, type: string): Json {
    if (this.#clientValues.isToken(value)) return { $token: this.#identityOf(value) };
    const known = this.#known.get(type, value);
    return known === undefined ? this.text(value) : reference(known);
  }

  #ownUuid(uuid: string): string {
    const name = this.#known.add("", uuid, this.#known.name("own"));
    this.made[name] = { $uuid: true };
    return name;
  }

  /** Puts `$` into a variable, because a literal `${` would be a reference. */
  #dollar(): string {
    const known = this.#known.get("dollar", "$");
    if (known !== undefined) return known;
    const name = this.#known.add("dollar", "$", this.#known.name("dollar"));
    this.made[name] = "$";
    return name;
  }
}
