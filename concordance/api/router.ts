import { ROUTES, type RouteRow } from "../../generated/concordance/routes.ts";
import { MethodNotFound, pathNotFound } from "./http-errors.ts";
import { invalidRequest } from "./validation-errors.ts";

/** An endpoint that was requested, with its path parameters. */
export interface Match {
  readonly row: RouteRow;
  /** Decoded exactly once. */
  readonly parameters: Record<string, unknown>;
}

interface Endpoint {
  readonly row: RouteRow;
  /** Segments of the path. Null stands for a parameter. */
  readonly segments: readonly (string | null)[];
  readonly parameters: readonly { readonly name: string; readonly at: number }[];
}

/** Endpoints by the number of segments of their path. */
const ENDPOINTS = Map.groupBy(ROUTES.map(endpointOf), ({ segments }) => segments.length);

function endpointOf(row: RouteRow): Endpoint {
  const segments = row.path.split("/");
  return {
    row,
    segments: segments.map((segment) => (segment.startsWith(":") ? null : segment)),
    parameters: segments.flatMap((segment, at) => (segment.startsWith(":") ? [{ name: segment.slice(1), at }] : [])),
  };
}

/**
 * Finds the endpoint for a request. HEAD is answered like GET.
 *
 * @throws ConcordanceError INVALID_REQUEST if the path is not valid; NOT_FOUND if it does not exist; METHOD_NOT_FOUND if it does
 *   not support the method
 */
export function findRoute(method: string, path: string): Match {
  const given = path.includes("%") ? path.split("/").map(decoded) : path.split("/");
  const endpoints = ENDPOINTS.get(given.length) ?? [];
  const wanted = method === "HEAD" ? "GET" : method;
  for (const endpoint of endpoints) {
    if (endpoint.row.method === wanted && isAt(endpoint, given)) return { row: endpoint.row, parameters: parametersOf(endpoint, given) };
  }
  const others = endpoints.filter((endpoint) => isAt(endpoint, given)).map(({ row }) => row.method);
  if (others.length === 0) throw pathNotFound(path);
  throw new MethodNotFound([...new Set(others)]);
}

function isAt({ segments }: Endpoint, given: readonly string[]): boolean {
  for (let at = 0; at < segments.length; at += 1) if (segments[at] !== null && segments[at] !== given[at]) return false;
  return true;
}

function parametersOf(endpoint: Endpoint, given: readonly string[]): Record<string, unknown> {
  const parameters: Record<string, unknown> = {};
  for (const { name, at } of endpoint.parameters) parameters[name] = given[at];
  return parameters;
}

function decoded(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    throw invalidRequest([{ path: "/path", message: "must be percent-encoded UTF-8" }]);
  }
}
