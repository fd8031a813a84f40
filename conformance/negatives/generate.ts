import type { MessageModel, MethodModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { attempts, CaseIds, expectedResult } from "./attempts.ts";
import type { Case, Surface } from "./case.ts";
import { endpointCases, parameterField, triedOperations } from "./endpoints.ts";
import type { Examples } from "./examples.ts";
import { brokenTexts } from "./parameters.ts";
import { fieldsOf, resolved } from "./schema.ts";
import { DEFINITION, isLimitKnown, SIGNED, withoutEffect } from "./side-effects.ts";

/** Returns the cases of the gateway: for `/ws`, `/acp` and REST, or for some of these surfaces. */
export function gatewayCases(protocol: ProtocolModel, examples: Examples, surfaces?: readonly Surface[]): Case[] {
  const has = (surface: Surface) => surfaces?.includes(surface) ?? true;
  return [
    ...(has("ws") ? messageCases(protocol, examples) : []),
    ...(has("acp") ? methodCases(protocol, "acp", examples) : []),
    ...(has("gateway-rest") ? endpointCases(protocol, "gateway-rest", examples) : []),
  ];
}

/** Returns all cases of Concordance: for `/stream` and REST. */
export function concordanceCases(protocol: ProtocolModel, examples: Examples): Case[] {
  return [...methodCases(protocol, "stream", examples), ...endpointCases(protocol, "concordance-rest", examples)];
}

/** Returns all fields that clients of a protocol can send and a case can be about, as `<target> <field>`. */
export function sentFields(protocol: ProtocolModel): string[] {
  const of = (target: string, model: string) => fieldsOf(protocol, { $ref: `#/$defs/${model}` }).map((field) => `${target} ${field}`);
  return [
    ...protocol.messages.flatMap(({ type, model }) => of(type, model)),
    ...protocol.methods.flatMap(({ name, params }) => of(name, params)),
    ...triedOperations(protocol).flatMap(({ method, path, parameters, body, takesFiles }) => [
      // Without a file, a signature or a valid definition, a request is always rejected: a parameter that accepts every text cannot be tried.
      ...parameters
        .filter(
          ({ schema, in: where }) =>
            !(takesFiles || SIGNED.test(path) || DEFINITION.test(`${method} ${path}`)) ||
            brokenTexts(resolved(protocol, schema), where).length > 0,
        )
        .map((parameter) => `${method} ${path} ${parameterField(parameter)}`),
      ...(body === null ? [] : fieldsOf(protocol, body).map((field) => `${method} ${path} /body${field}`)),
    ]),
  ];
}

/** Returns the cases of all messages on `/ws`. */
function messageCases(protocol: ProtocolModel, examples: Examples): Case[] {
  const ids = new CaseIds();
  return protocol.messages.flatMap((message) => casesForMessage(protocol, message, examples.get(message.model) ?? {}, ids));
}

function casesForMessage(
  protocol: ProtocolModel,
  { type, model, sessionProperty }: MessageModel,
  base: Record<string, unknown>,
  ids: CaseIds,
): Case[] {
  const session = sessionProperty === null ? null : String(base[sessionProperty]);
  return attempts(protocol, { $ref: `#/$defs/${model}` }, base)
    .filter(({ kind, field }) => kind !== "at-limit" || isLimitKnown(type, field))
    .map((attempt): Case => {
      const { field, kind } = attempt;
      const value = attempt.value as Record<string, unknown>;
      const message = kind === "at-limit" ? withoutEffect(value, field) : value;
      const id = ids.next("ws", type, field, kind);
      const expected = expectedResult(protocol, "ws", attempt);
      return { id, surface: "ws", target: type, field, kind, sent: { message }, session, expected };
    });
}

/** Returns the cases of all methods on a JSON-RPC surface. */
function methodCases(protocol: ProtocolModel, surface: Surface, examples: Examples): Case[] {
  const ids = new CaseIds();
  return protocol.methods.flatMap((method) => casesForMethod(protocol, surface, method, examples.get(method.params) ?? {}, ids));
}

function casesForMethod(
  protocol: ProtocolModel,
  surface: Surface,
  { name, params }: MethodModel,
  base: Record<string, unknown>,
  ids: CaseIds,
): Case[] {
  return attempts(protocol, { $ref: `#/$defs/${params}` }, base)
    .filter(({ kind, field }) => kind !== "at-limit" || isLimitKnown(name, field))
    .map((attempt): Case => {
      const { field, kind } = attempt;
      const value = kind === "at-limit" ? withoutEffect(attempt.value as Record<string, unknown>, field) : attempt.value;
      const id = ids.next(surface, name, field, kind);
      const expected = expectedResult(protocol, surface, attempt);
      return { id, surface, target: name, field, kind, sent: { method: name, params: value }, session: null, expected };
    });
}
