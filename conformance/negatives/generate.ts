import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Case } from "./case.ts";
import { endpointCases, parameterField, triedOperations } from "./endpoints.ts";
import type { Examples } from "./examples.ts";
import { messageCases } from "./messages.ts";
import { methodCases } from "./methods.ts";
import { brokenTexts } from "./parameters.ts";
import { fieldsOf, resolved } from "./schema.ts";
import { DEFINITION, SIGNED } from "./side-effects.ts";

/** Returns all cases of the gateway: for `/ws`, `/acp` and REST. */
export function gatewayCases(protocol: ProtocolModel, examples: Examples): Case[] {
  return [
    ...messageCases(protocol, examples),
    ...methodCases(protocol, "acp", examples),
    ...endpointCases(protocol, "gateway-rest", examples),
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
