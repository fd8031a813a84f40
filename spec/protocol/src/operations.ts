import { isDeepStrictEqual } from "node:util";
import { getDoc, type ModelProperty, type Namespace, type Program, type Type } from "@typespec/compiler";
import {
  getHeaderFieldName,
  getHttpService,
  type HttpOperation,
  type HttpOperationResponse,
  isHeader,
  resolveRequestVisibility,
  type Visibility,
} from "@typespec/http";
import * as decorated from "./decorators.ts";
import { raisedErrorCodes, wireName } from "./decorators.ts";
import { docOf } from "./docs.ts";
import type { SchemaWriter } from "./json-schema.ts";
import type { JsonSchema, OperationModel, ParameterModel, ProtocolModel, ResponseModel } from "./model.ts";
import { referencedName } from "./schema-parts.ts";

/** Media types whose body is a sequence of JSON values. A type of such a body describes each value. */
const SEQUENCES = new Set(["text/event-stream", "application/x-ndjson", "application/jsonl"]);

/** Returns the HTTP operations of a service namespace. */
export function operationsOf(
  program: Program,
  namespace: Namespace,
  schemas: SchemaWriter,
): Pick<ProtocolModel, "operations" | "resourceDocs" | "customOperations"> {
  const [service] = getHttpService(program, namespace);
  const { usual = [], custom } = Object.groupBy(service.operations, ({ container }) =>
    decorated.customRoutes.get(program, container) ? "custom" : "usual",
  );
  const docs = service.operations.flatMap(({ operation: { interface: resource } }) => {
    const doc = resource && getDoc(program, resource);
    return resource && doc ? [[resource.name, doc]] : [];
  });
  return {
    operations: usual.map((http) => operationModel(program, namespace, schemas, http)),
    ...(docs.length > 0 && { resourceDocs: Object.fromEntries(docs) }),
    ...(custom && { customOperations: custom.map((http) => operationModel(program, null, schemas, http)) }),
  };
}

/** @param namespace adds its errors to those of the operation */
function operationModel(program: Program, namespace: Namespace | null, schemas: SchemaWriter, http: HttpOperation): OperationModel {
  const { operation } = http;
  const error = errorSchema(schemas, http);
  const [permission = null, ...further] = (decorated.requiredPermissions.get(program, operation) ?? []).map(wireName);
  const memberFields = decorated.memberFields.get(program, operation);
  const tool = decorated.tools.get(program, operation);
  const longRunning = decorated.workStates.get(program, operation);
  const ignoresUnknown = decorated.tolerantParts.get(program, operation);
  const fixedFields = decorated.fixedFields.get(program, operation);
  return {
    resource: operation.interface?.name ?? "",
    name: operation.name,
    doc: docOf(program, operation),
    method: http.verb.toUpperCase(),
    path: http.path,
    permission,
    ...(further.length > 0 ? { furtherPermissions: further } : {}),
    ...(decorated.publicAccesses.get(program, operation) ? { publicAccess: true } : {}),
    ...(decorated.stepUps.get(program, operation) ? { stepUp: true } : {}),
    ...(decorated.openToVisitors.get(program, operation) ? { forVisitors: true } : {}),
    ...(memberFields === undefined ? {} : { memberFields }),
    ...(decorated.operatorsOnly.get(program, operation) ? { forOperators: true } : {}),
    ...(decorated.expensives.get(program, operation) ? { expensive: true } : {}),
    ...(decorated.countedAsReads.get(program, operation) ? { countsAsRead: true } : {}),
    ...(ignoresUnknown && { ignoresUnknown }),
    ...(fixedFields && { fixedFields }),
    ...(tool === undefined ? {} : { tool }),
    ...(longRunning && { longRunning }),
    access: decorated.accessLevels.get(program, operation) ?? null,
    sessionParameter: decorated.sessionProperties.get(program, operation) ?? null,
    authenticated: !(http.authentication?.options.every((option) => option.schemes.every((scheme) => scheme.type === "noAuth")) ?? false),
    parameters: http.parameters.parameters.flatMap((parameter) => parameterModel(program, schemas, parameter)),
    ...(http.parameters.parameters.some(({ type }) => type === "cookie") ? { takesCookies: true } : {}),
    ...bodyModel(schemas, http.parameters.body, resolveRequestVisibility(program, operation, http.verb)),
    responses: http.responses
      .filter(({ statusCodes }) => typeof statusCodes === "number")
      .map((response) => responseModel(program, schemas, response)),
    // An operation without error responses cannot fail with an error code.
    errors: error === null ? [] : raisedErrorCodes(program, namespace, operation),
    error,
  };
}

function bodyModel(
  schemas: SchemaWriter,
  body: HttpOperation["parameters"]["body"],
  visibility: Visibility,
): Pick<OperationModel, "body" | "takesFiles" | "takesBytes" | "takesForm" | "takesOtherMedia" | "hasOptionalBody"> {
  if (body?.bodyKind === "multipart") return { body: null, takesFiles: true };
  const [mediaType] = body?.contentTypes ?? [];
  if (mediaType === "*/*" || mediaType?.endsWith("octet-stream")) return { body: null, takesBytes: mediaType };
  const takesForm = mediaType === "application/x-www-form-urlencoded";
  const takesOtherMedia = takesForm ? undefined : body?.contentTypes.find((one) => one !== "application/json");
  return {
    body: body ? schemas.receivedSchema(body.type, visibility) : null,
    ...(takesForm && { takesForm }),
    ...(takesOtherMedia !== undefined && { takesOtherMedia }),
    ...(body?.property?.optional && { hasOptionalBody: true }),
  };
}

function parameterModel(
  program: Program,
  schemas: SchemaWriter,
  parameter: HttpOperation["parameters"]["parameters"][number],
): ParameterModel[] {
  // The kind of the body determines its content type.
  if (parameter.type === "cookie" || parameter.name.toLowerCase() === "content-type") return [];
  // `parameter.explode` does not distinguish the default from an explicit `false`.
  const options = parameter.param.decorators.find(({ definition }) => definition?.name === "@query")?.args[0]?.jsValue;
  const { explode } = (options ?? {}) as { explode?: boolean };
  return [
    {
      name: parameter.param.name,
      wireName: parameter.type === "header" ? parameter.name.toLowerCase() : parameter.name,
      in: parameter.type,
      required: !parameter.param.optional,
      ...(explode === undefined ? {} : { explode }),
      schema: schemas.propertySchema(parameter.param),
      doc: docOf(program, parameter.param),
    },
  ];
}

function responseModel(program: Program, schemas: SchemaWriter, response: HttpOperationResponse): ResponseModel {
  const content: Record<string, JsonSchema | null> = {};
  const headers = new Set<string>();
  const stream: Pick<ResponseModel, "events"> = {};
  for (const variant of response.responses) {
    for (const property of Object.values(variant.headers ?? {})) headers.add(headerName(program, property));
    if (!variant.body) continue;
    for (const mediaType of variant.body.contentTypes) {
      const [earlier, schema] = [content[mediaType], isJson(mediaType) ? schemas.schemaOf(variant.body.type) : null];
      // `Cat | Dog` is two variants with one status.
      content[mediaType] =
        earlier && schema && !isDeepStrictEqual(earlier, schema) ? { anyOf: [...(earlier.anyOf ?? [earlier]), schema] } : schema;
      if (SEQUENCES.has(mediaType) && variant.body.type.kind !== "Scalar") stream.events = eventsSchema(schemas, variant.body.type);
    }
  }
  return { status: Number(response.statusCodes), doc: response.description ?? "", headers: [...headers], content, ...stream };
}

function errorSchema(schemas: SchemaWriter, http: HttpOperation): JsonSchema | null {
  const body = http.responses.find(({ statusCodes }) => statusCodes === "*")?.responses[0]?.body;
  return body ? schemas.schemaOf(body.type) : null;
}

function headerName(program: Program, property: ModelProperty): string {
  return isHeader(program, property) ? getHeaderFieldName(program, property).toLowerCase() : property.name;
}

function isJson(mediaType: string): boolean {
  return mediaType === "application/json" || mediaType.endsWith("+json");
}

/** Returns the schema of a stream's events. Flattens their union, so that one property can select each member. */
function eventsSchema(schemas: SchemaWriter, type: Type): JsonSchema {
  const definitionOf = (schema: JsonSchema) => schemas.definitions.get(referencedName(schema.$ref ?? "")) ?? schema;
  const leavesOf = (member: JsonSchema): JsonSchema[] => definitionOf(member).anyOf?.flatMap(leavesOf) ?? [member];
  const schema = schemas.schemaOf(type);
  const union = definitionOf(schema);
  if (union.anyOf !== undefined) union.anyOf = leavesOf(union);
  return schema;
}
