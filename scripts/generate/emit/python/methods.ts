import type { MethodModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { specFiles } from "../source-file.ts";
import { argumentsOf, declaration, gathered, methodDoc, methodHead } from "./parameters.ts";
import { docString, INDENT, importFrom, listed, pythonLiteral, pythonModule, snakeCase } from "./source.ts";
import { namesIn } from "./types.ts";

/** Name and documentation of the class with the methods. */
interface MethodClass {
  readonly name: string;
  readonly doc: string;
}

/** Parameters that the client sets itself. `forward` selects the node that executes a call. */
const OWN = ["forward"];

/** Emits a method for each JSON-RPC method, and a table of the calls that can be repeated. */
export function emitRpcMethods(protocol: ProtocolModel, { name, doc }: MethodClass): string {
  const { methods, notifications } = protocol;
  const argumentsFor = (method: MethodModel) => argumentsOf(protocol, method.params, OWN);
  const types = methods.flatMap((method) => [...argumentsFor(method).map(declaration), method.result]);
  const { typing, abc, own } = namesIn(types, protocol);
  const indent = `${INDENT}${INDENT}`;
  const body = methods
    .map((method) => {
      const args = argumentsFor(method);
      const given = args.length === 0 ? "{}" : gathered(args, `${indent}${INDENT}`);
      return `${methodHead(snakeCase(method.name), args, method.result)}${methodDoc(method.doc, args, indent)}${indent}result: ${method.result} = await self.call(
${indent}${INDENT}${pythonLiteral(method.name)},
${indent}${INDENT}${given},
${indent})
${indent}return result
`;
    })
    .join("\n");
  return pythonModule(
    specFiles(protocol, "spec/acp/*.tsp"),
    doc,
    [
      "from abc import ABC, abstractmethod",
      importFrom("collections.abc", [...abc, "Mapping"]),
      importFrom("typing", [...typing, "Any", "Final", "Literal", "TypeAlias"]),
      "",
      importFrom(
        "..._arguments",
        ["UNSET", "Unset", "gathered"].filter((word) => new RegExp(`\\b${word}\\b`).test(body)),
      ),
      importFrom(".types", own),
    ],
    `Method: TypeAlias = ${listed(
      "Literal[",
      methods.map((method) => pythonLiteral(method.name)),
      "]",
    )}\n${docString("The name of a method.")}`,
    ...notifications.map(
      (notification) =>
        `${snakeCase(notification.name).toUpperCase()}: Final = ${pythonLiteral(notification.name)}\n${docString(notification.doc)}`,
    ),
    `Safety: TypeAlias = Literal["read", "cas", "blind"]
${docString("Rules for repeating a call whose response was lost:\n\n- `read`: always. It has no side effects beyond the connection.\n- `cas`: only if it is conditional on a version, as described for the method.\n- `blind`: only after checking the state, because it could be executed twice.")}`,
    `METHOD_SAFETY: Mapping[Method, Safety] = ${listed(
      "{",
      methods.map((method) => `${pythonLiteral(method.name)}: ${pythonLiteral(method.repeatable)}`),
      "}",
    )}`,
    `class ${name}(ABC):
${docString("Methods of the protocol. Each makes the call and returns its result.", INDENT)}
    @abstractmethod
    async def call(self, method: Method, params: Mapping[str, Any]) -> Any:
        """Makes a call and returns its result."""

${body}`,
  );
}
