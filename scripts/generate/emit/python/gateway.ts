import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { messageDoc } from "../needed-permissions.ts";
import { keyedMessages, readCondition, replyOf } from "../sdk.ts";
import { argumentsOf, declaration, gathered, methodDoc, methodHead } from "./parameters.ts";
import { docString, INDENT, importFrom, listed, pythonLiteral, pythonModule, snakeCase } from "./source.ts";
import { namesIn } from "./types.ts";

const SOURCE = "spec/gateway/*.tsp";
const ENVELOPE = ["type", "ref"];

/** Emits a method for each client message. */
export function emitGatewayMethods(protocol: ProtocolModel): string {
  const methods = protocol.messages.map((message) => {
    const args = argumentsOf(protocol, message.model, ENVELOPE);
    const reply = replyOf(protocol, message);
    return `${methodHead(snakeCase(message.type), args, reply)}${methodDoc(messageDoc(message), args, `${INDENT}${INDENT}`)}${INDENT}${INDENT}reply: ${reply} = await self.request(${args.length === 0 ? `${pythonLiteral(message.type)}, {})` : `\n${INDENT}${INDENT}${INDENT}${pythonLiteral(message.type)},\n${INDENT}${INDENT}${INDENT}${gathered(args, `${INDENT}${INDENT}${INDENT}`)},\n${INDENT}${INDENT})`}\n${INDENT}${INDENT}return reply\n`;
  });
  const types = protocol.messages.flatMap((message) => [
    ...argumentsOf(protocol, message.model, ENVELOPE).map(declaration),
    replyOf(protocol, message),
  ]);
  const { typing, abc, own } = namesIn(types, protocol);
  const body = methods.join("\n");
  return pythonModule(
    SOURCE,
    "Methods for all messages of the gateway.",
    [
      "from abc import ABC, abstractmethod",
      importFrom("collections.abc", [...abc, "Mapping"]),
      importFrom("typing", [...typing, "Any"]),
      "",
      importFrom(
        "..._arguments",
        ["UNSET", "Unset", "gathered"].filter((word) => new RegExp(`\\b${word}\\b`).test(body)),
      ),
      importFrom(".calls", ["MessageType"]),
      importFrom(".types", own),
    ],
    `class GatewayMethods(ABC):
${docString("Methods for all messages. Each sends its message and returns the reply.", INDENT)}
    @abstractmethod
    async def request(self, type: MessageType, fields: Mapping[str, Any]) -> Any:
        """Sends a message and returns its reply."""

${body}`,
  );
}

/** Emits the types of events and messages, and the messages that are safe to repeat. */
export function emitGatewayCalls(protocol: ProtocolModel): string {
  const reads = protocol.messages.flatMap((message) => {
    const condition = readCondition(message);
    if (condition === null) return [];
    const literal =
      condition === true
        ? "None"
        : `(${pythonLiteral(condition.property)}, frozenset({${condition.values.map(pythonLiteral).join(", ")}}))`;
    return [`${pythonLiteral(message.type)}: ${literal}`];
  });
  const literals = (types: readonly string[]) => listed("Literal[", types.map(pythonLiteral), "]");
  const durable = protocol.events.filter((event) => event.durable);
  return pythonModule(
    SOURCE,
    "Types of messages and events.",
    [
      "from typing import Literal, Mapping, TypeAlias, Union",
      "",
      importFrom(
        ".types",
        protocol.events.map(({ model }) => model),
      ),
    ],
    `MessageType: TypeAlias = ${literals(protocol.messages.map(({ type }) => type))}\n${docString("The `type` of a message.")}`,
    `EventType: TypeAlias = ${literals(protocol.events.map(({ type }) => type))}\n${docString("The `type` of an event.")}`,
    `DurableEventType: TypeAlias = ${literals(durable.map(({ type }) => type))}\n${docString("The `type` of a durable event.")}`,
    `ServerEvent: TypeAlias = ${listed("Union[", [...new Set(protocol.events.map(({ model }) => model))], "]")}\n${docString("Any event sent by the gateway.")}`,
    `TurnEvent: TypeAlias = ${listed("Union[", [...new Set(durable.filter(({ model }) => "turnId" in (protocol.$defs[model]?.properties ?? {})).map(({ model }) => model))], "]")}\n${docString("An event that can belong to a turn.")}`,
    `READS: Mapping[str, tuple[str, frozenset[str]] | None] = ${listed("{", reads, "}")}
${docString("Messages without side effects, which can be sent again if their reply was lost. If that depends on a member of the\nmessage, lists its name and the values for which it holds.")}`,
    `KEYED_MESSAGES: tuple[str, ...] = ${listed("(", keyedMessages(protocol).map(pythonLiteral), ")")}
${docString("Messages that take an `idempotencyKey`, with which they can be sent again.")}`,
  );
}
