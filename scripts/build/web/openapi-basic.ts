import { type OpenApi, type OpenApiContent, type OpenApiOperation, type OpenApiResponse, resolveResponse } from "../../generate/openapi.ts";
import { withoutUnusedComponents } from "./openapi-previous.ts";

const JSON_TYPE = "application/json";
const REQUEST_TYPES = new Set([JSON_TYPE, "application/octet-stream"]);
/** Headers that make the server respond with another type of body. */
const OMITTED_HEADERS = new Set(["if-none-match", "last-event-id"]);

/**
 * Reduces a document to one type of result and one type of error for each operation, as generators such as `progenitor` require.
 * Omits multipart requests, conditional reads and server-sent events.
 */
export function basicOpenApi(document: OpenApi): OpenApi {
  const paths = Object.entries(document.paths).flatMap(([path, item]) => {
    const operations = Object.entries(item).filter(([, operation]) => hasBasicRequest(operation));
    if (operations.length === 0) return [];
    return [[path, Object.fromEntries(operations.map(([method, operation]) => [method, basicOperation(operation, document)]))] as const];
  });
  return withoutUnusedComponents({ ...document, paths: Object.fromEntries(paths) });
}

function hasBasicRequest({ requestBody }: OpenApiOperation): boolean {
  return Object.keys(requestBody?.content ?? {}).every((type) => REQUEST_TYPES.has(type));
}

function basicOperation(operation: OpenApiOperation, document: OpenApi): OpenApiOperation {
  const responses = Object.entries(operation.responses).map(
    ([status, response]) => [status, basicResponse(resolveResponse(document, response))] as const,
  );
  const results = responses.filter(([status]) => status.startsWith("2"));
  // Generators count the default response as a result, too.
  const errors = responses.filter(([status]) => /^[45]/.test(status));
  const parameters = operation.parameters?.filter(({ name = "" }) => !OMITTED_HEADERS.has(name.toLowerCase()));
  return { ...operation, ...(parameters && { parameters }), responses: Object.fromEntries([...likeFirst(results), ...likeFirst(errors)]) };
}

/** Keeps only the JSON form of a response, if it has one. Problem details are declared as plain JSON, so that generators parse them. */
function basicResponse(response: OpenApiResponse): OpenApiResponse {
  const json: OpenApiContent | undefined = response.content?.[JSON_TYPE] ?? response.content?.["application/problem+json"];
  return json === undefined ? response : { ...response, content: { [JSON_TYPE]: json } };
}

/** Selects the responses whose body has the type of the first one. */
function likeFirst<Entry extends readonly [string, OpenApiResponse]>(responses: readonly Entry[]): Entry[] {
  const typeOf = (entry: Entry | undefined) => JSON.stringify(Object.values(entry?.[1].content ?? {}).map(({ schema }) => schema));
  return responses.filter((entry) => typeOf(entry) === typeOf(responses[0]));
}
