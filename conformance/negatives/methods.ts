import type { MethodModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Case, Surface } from "./case.ts";
import type { Examples } from "./examples.ts";
import { CaseIds, expectedResult } from "./expectations.ts";
import { isLimitKnown, withoutEffect } from "./side-effects.ts";
import { attempts } from "./trials.ts";

/** Returns the cases of all methods on a JSON-RPC surface. */
export function methodCases(protocol: ProtocolModel, surface: Surface, examples: Examples): Case[] {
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
