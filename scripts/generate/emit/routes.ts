import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { docComment, literal, lowerFirst } from "../../../spec/protocol/src/emit/source-code.ts";
import { referencedName } from "../../../spec/protocol/src/schema-parts.ts";
import { operationError } from "../spec-error.ts";
import { finalResponses, isSlow, operationName, PLACES, parameterSchema } from "./operations.ts";
import { sourceFile, specFiles } from "./source-file.ts";

/** A column of the route table that describes access. */
interface RouteFact {
  name: string;
  type: string;
  doc?: string;
  of: (operation: OperationModel) => string;
}

function flag(name: string, doc: string, holds: (operation: OperationModel) => boolean | undefined): RouteFact {
  return { name, type: "boolean", doc, of: (operation) => String(holds(operation) === true) };
}

/** Returns the columns for a protocol: permissions if callers have roles, otherwise the access level of their key. */
function routeFacts({ permissions, $defs }: ProtocolModel): RouteFact[] {
  if (permissions.length === 0) return [ACCESS, FORWARDABLE];
  return [
    flag("authenticated", "", ({ authenticated }) => authenticated),
    { name: "permission", type: "Permission | null", of: ({ permission }) => literal(permission) },
    {
      name: "furtherPermissions",
      type: "readonly Permission[]",
      doc: "Permissions that the caller needs in addition.",
      of: ({ furtherPermissions = [] }) => `[${furtherPermissions.map(literal).join(", ")}]`,
    },
    flag(
      "isPublic",
      "The spec states that it requires no permission.",
      (operation) => operation.publicAccess === true || !operation.authenticated,
    ),
    flag("stepUp", "Only people can call it, and only after a recent sign-in.", ({ stepUp }) => stepUp),
    flag("forOperators", "Only the operators of the gateway can call it.", ({ forOperators }) => forOperators),
    flag("forVisitors", "It also accepts a room token.", ({ forVisitors }) => forVisitors),
    {
      name: "memberFields",
      type: "readonly string[]",
      doc: "Fields of the body in which an email address may stand for the ID of a member.",
      of: ({ resource, name, body, memberFields = [] }) => {
        const unknown = memberFields.find((field) => $defs[referencedName(body?.$ref ?? "")]?.properties?.[field] === undefined);
        if (unknown !== undefined) throw operationError({ resource, name }, `has no field "${unknown}" in its body for @namesMembers.`);
        return `[${memberFields.map(literal).join(", ")}]`;
      },
    },
    {
      name: "requestClass",
      type: '"read" | "write" | "expensive"',
      doc: "Class of the request for rate limits.",
      of: ({ expensive, countsAsRead, method }) => literal(expensive ? "expensive" : method === "GET" || countsAsRead ? "read" : "write"),
    },
    flag("sessionScoped", "`sessionId` must name a session of the caller's tenant.", ({ sessionParameter }) => sessionParameter !== null),
    flag("idempotent", "Accepts an `Idempotency-Key`.", ({ parameters }) =>
      parameters.some(({ wireName }) => wireName === "idempotency-key"),
    ),
    flag(
      "waits",
      "Accepts `Prefer: wait`. Only the start of its work is stored with an `Idempotency-Key`, so that a repeated request can wait again.",
      (operation) => !isSlow(operation) && operation.parameters.some(({ wireName }) => wireName === "prefer"),
    ),
    flag("isSlow", "With `Prefer: wait` and an `Idempotency-Key`, the pipeline responds with the progress while the handler runs.", isSlow),
    flag("takesFiles", "The body is a form with files.", ({ takesFiles }) => takesFiles),
    flag("takesBytes", "The body is a stream of bytes, which the handler reads.", ({ takesBytes }) => takesBytes !== undefined),
    {
      name: "eventType",
      type: "string | null",
      doc: "Name of the type of the events or lines that it streams.",
      of: ({ responses }) => literal(responses.flatMap(({ events }) => events?.$ref ?? []).map(referencedName)[0] ?? null),
    },
  ];
}

const ACCESS: RouteFact = {
  name: "access",
  type: '"none" | "read" | "write"',
  doc: "Access level that the caller's key requires.",
  of: ({ resource, name, access, authenticated }) => {
    if (access === null || authenticated !== (access !== "none")) {
      throw operationError({ resource, name }, "requires an @access that matches its authentication.");
    }
    return literal(access);
  },
};

const FORWARDABLE: RouteFact = flag(
  "forwardable",
  "Accepts `forward`: the request may have to be answered by another node.",
  ({ parameters }) => parameters.some(({ name }) => name === "forward"),
);

/** Emits a row per endpoint: path, validators, access rules and handler. */
export function emitRoutes(protocol: ProtocolModel): string {
  const serializers = new Set<string>();
  const facts = routeFacts(protocol);
  const rows = protocol.operations.map((operation) => {
    const validators = PLACES.flatMap((place) =>
      parameterSchema(operation, place) ? [`${place}: parameters.${operationName(operation)}_${place}`] : [],
    );
    if (operation.body) validators.push(`body: bodies.${operationName(operation)}_body`);
    const replies = finalResponses(operation).map(({ status, content }) => {
      const reference = content["application/json"]?.$ref;
      if (reference === undefined) return `${status}: null`;
      serializers.add(referencedName(reference));
      return `${status}: serialize${referencedName(reference)}`;
    });
    const names = operation.parameters.map(
      ({ name, wireName, in: place }) => `{ name: ${literal(name)}, wireName: ${literal(wireName)}, in: ${literal(place)} }`,
    );
    return `  {
    operation: ${literal(`${operation.resource}.${operation.name}`)},
    method: ${literal(operation.method)},
    path: ${literal(operation.path.replace(/\{(\w+)\}/g, ":$1"))},
${facts.map(({ name, of }) => `    ${name}: ${of(operation)},\n`).join("")}    parameters: [${names.join(", ")}],
    validators: { ${validators.join(", ")} },
    serializers: { ${replies.join(", ")} },
    handle: (operations, input, call) => operations.${lowerFirst(operation.resource)}.${operation.name}(input as handler.${operationName(operation)}Input, call),
  },`;
  });
  return sourceFile(
    specFiles(protocol, "spec/rest/*.tsp"),
    `import type { OperationResult, Parameter } from "../runtime/operation-types.ts";
import type { Validator } from "../runtime/validation.ts";
import * as bodies from "./body-validators.js";
import type * as handler from "./operations.ts";
import * as parameters from "./parameter-validators.js";
import {\n${[...serializers]
      .sort()
      .map((name) => `  serialize${name},\n`)
      .join("")}} from "./serializers.ts";${protocol.permissions.length > 0 ? '\nimport type { Permission } from "./types.ts";' : ""}`,
    `/** Description of an endpoint for the request pipeline. */
export interface RouteRow {
  /** Resource and operation, for logs and metrics. */
  readonly operation: string;
  readonly method: string;
  readonly path: string;
${facts.map(({ name, type, doc }) => `${docComment(doc, "  ")}  readonly ${name}: ${type};\n`).join("")}  readonly parameters: readonly Parameter[];
  readonly validators: { readonly path?: Validator; readonly query?: Validator; readonly header?: Validator; readonly body?: Validator };
  /** Serializers by status; null if the body is empty, a stream, or has no named type. */
  readonly serializers: Readonly<Record<number, ((body: never) => string) | null>>;
  readonly handle: <Call>(operations: handler.Operations<Call>, input: object, call: Call) => Promise<OperationResult>;
}`,
    `/** All endpoints. */
export const ROUTES: readonly RouteRow[] = [
${rows.join("\n")}
];`,
  );
}
