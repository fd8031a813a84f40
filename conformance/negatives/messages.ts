import type { MessageModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Case } from "./case.ts";
import type { Examples } from "./examples.ts";
import { CaseIds, expectedResult } from "./expectations.ts";
import { isLimitKnown, withoutEffect } from "./side-effects.ts";
import { attempts } from "./trials.ts";

/** Returns the cases of all messages on `/ws`. */
export function messageCases(protocol: ProtocolModel, examples: Examples): Case[] {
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
