import type { OperationModel, ParameterModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { attempts, CaseIds, expectedResult } from "./attempts.ts";
import type { Case, HttpRequest, Kind, Surface } from "./case.ts";
import type { Examples } from "./examples.ts";
import { brokenTexts, keptTexts } from "./parameters.ts";
import { resolved, typeName } from "./schema.ts";
import { isLimitKnown, withoutEffect } from "./side-effects.ts";
import { sampleOf } from "./value-fields.ts";
import { ofWrongType } from "./values.ts";

/** Returns the cases for the parameters and bodies of all endpoints. */
export function endpointCases(protocol: ProtocolModel, surface: Surface, examples: Examples): Case[] {
  const ids = new CaseIds();
  return triedOperations(protocol).flatMap((operation) => new EndpointCases(protocol, surface, operation, examples, ids).all());
}

/** Returns the endpoints that cases are about. Those for operators are left out: a case at a limit would affect all tenants. */
export function triedOperations(protocol: ProtocolModel): OperationModel[] {
  return protocol.operations.filter(({ forOperators }) => !forOperators);
}

/** Returns the path of a parameter as a field, such as `/query/limit`. */
export function parameterField({ in: where, wireName }: ParameterModel): string {
  return `/${where === "header" ? "headers" : where}/${wireName}`;
}

type Texts = ReadonlyMap<ParameterModel, string>;

class EndpointCases {
  readonly #protocol: ProtocolModel;
  readonly #surface: Surface;
  readonly #operation: OperationModel;
  readonly #ids: CaseIds;
  readonly #body: Record<string, unknown> | undefined;
  /** Values of the required parameters, sent with every request. */
  readonly #given: Texts;

  constructor(protocol: ProtocolModel, surface: Surface, operation: OperationModel, examples: Examples, ids: CaseIds) {
    this.#protocol = protocol;
    this.#surface = surface;
    this.#operation = operation;
    this.#ids = ids;
    this.#body = operation.body?.$ref === undefined ? undefined : examples.get(typeName(operation.body.$ref));
    const required = operation.parameters.filter((parameter) => parameter.required);
    this.#given = new Map(required.map((parameter) => [parameter, String(sampleOf(protocol, parameter.schema))]));
  }

  all(): Case[] {
    return [...this.#operation.parameters.flatMap((parameter) => this.#parameter(parameter)), ...this.#bodies()];
  }

  #parameter(parameter: ParameterModel): Case[] {
    const field = parameterField(parameter);
    const schema = resolved(this.#protocol, parameter.schema);
    const { in: where, required, name } = parameter;
    // A field that can be given in the query or in the body must not be given twice.
    const body = withoutField(this.#body && withoutEffect(this.#body, ""), name);
    const missing = new Map([...this.#given].filter(([one]) => one !== parameter));
    const cases = [...brokenTexts(schema, where), ...keptTexts(schema, where)].map(({ kind, text }) =>
      this.#case(field, kind, [field], new Map([...this.#given, [parameter, text]]), body),
    );
    const without = required && where === "query" ? [this.#case(field, "missing", [field], missing, body)] : [];
    // Without a file, an upload is rejected in any case.
    const isKnown = !this.#operation.takesFiles && isLimitKnown(this.#target, field);
    return [...without, ...cases].filter((one) => one.kind !== "at-limit" || isKnown);
  }

  #bodies(): Case[] {
    const { body } = this.#operation;
    if (body === null) return [];
    const whole = ofWrongType([{ type: "object" }], false).map(({ kind, value }) =>
      this.#case("/body", kind, ["/body"], this.#given, value),
    );
    const within = attempts(this.#protocol, body, this.#body)
      .filter(({ kind, field }) => kind !== "at-limit" || isLimitKnown(this.#target, field))
      .map(({ field, kind, value, pointers, isIllFormed }) => {
        const sent = kind === "at-limit" ? withoutEffect(value as Record<string, unknown>, field) : value;
        const paths = pointers.map((pointer) => `/body${pointer}`);
        return this.#case(`/body${field}`, kind, paths, this.#given, sent, isIllFormed);
      });
    return [...whole, ...within];
  }

  get #target(): string {
    return `${this.#operation.method} ${this.#operation.path}`;
  }

  #case(field: string, kind: Kind, pointers: string[], texts: Texts, body: unknown, isIllFormed = false): Case {
    const surface = this.#surface;
    const { sessionParameter, parameters } = this.#operation;
    const named = parameters.find(({ in: where, name }) => where === "path" && name === sessionParameter);
    const expected = expectedResult(this.#protocol, surface, { kind, pointers, isIllFormed });
    const id = this.#ids.next(surface, this.#target, field, kind);
    const session = named === undefined ? null : (this.#given.get(named) ?? null);
    return { id, surface, target: this.#target, field, kind, sent: this.#request(texts, body), session, expected };
  }

  #request(texts: Texts, body: unknown): HttpRequest {
    const query = new URLSearchParams();
    const headers: Record<string, string> = body === undefined ? {} : { "content-type": "application/json" };
    let { path } = this.#operation;
    for (const [{ in: where, wireName }, text] of texts) {
      if (where === "path") path = path.replace(`{${wireName}}`, () => encodeURIComponent(text));
      else if (where === "query") query.set(wireName, text);
      else headers[wireName] = text;
    }
    const search = query.size === 0 ? "" : `?${query}`;
    return { method: this.#operation.method, path: `${path}${search}`, headers, ...(body === undefined ? {} : { body }) };
  }
}

/** Returns a body without one of its fields. */
function withoutField(body: unknown, name: string): unknown {
  if (typeof body !== "object" || body === null || !(name in body)) return body;
  return Object.fromEntries(Object.entries(body).filter(([field]) => field !== name));
}
