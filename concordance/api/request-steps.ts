import type { Operations } from "../../generated/concordance/operations.ts";
import type { RouteRow } from "../../generated/concordance/routes.ts";
import type { OperationResult } from "../../generated/runtime/operation-types.ts";
import type { ConcordanceError } from "../errors.ts";
import type { Logger } from "../observability/logger.ts";
import type { HttpCall, RequestHead } from "./http-request.ts";
import { localTarget, splitTarget } from "./http-request.ts";
import type { Keys } from "./keys.ts";
import { checkAccess, checkDevKeyHost, unauthorized } from "./keys.ts";
import { hasJsonBody, parseBody, readInput } from "./request-input.ts";
import { findRoute, type Match } from "./router.ts";

export interface HttpServerOptions {
  readonly keys: Keys;
  /** Host names for which the development keys are valid, besides IP addresses. All by default. */
  readonly devKeyHosts?: readonly string[];
  readonly operations: Operations<HttpCall>;
  /** Returns the reason why the node rejects an operation, or null. Health, readiness and metrics are always served. */
  readonly unavailableError: (operation: string) => ConcordanceError | null;
  readonly logger: Logger;
  readonly onAnswered: (operation: string, status: number, ms: number) => void;
}

/** The endpoint of a request, with its parameters. */
export interface RequestedEndpoint extends Match {
  readonly path: string;
  readonly query: string;
}

/** @throws ConcordanceError like `findRoute` */
export function findEndpoint({ method = "GET", url }: RequestHead): RequestedEndpoint {
  const [path, query] = splitTarget(localTarget(url));
  const { row, parameters } = findRoute(method, path);
  return { row, parameters, path, query };
}

/**
 * Returns whether the body has to be received. Checks the key before, so that only clients with a key can send one.
 *
 * @throws ConcordanceError UNAUTHORIZED, READ_ONLY, INVALID_REQUEST, and the reason why the node rejects requests
 */
export function needsBody({ row }: RequestedEndpoint, head: RequestHead, options: HttpServerOptions): boolean {
  authorize(row, head, options);
  return hasJsonBody(head, row.validators.body !== undefined);
}

/**
 * Validates a request and executes it.
 *
 * @param bytes the complete body, or null if `needsBody` has returned false
 * @throws ConcordanceError INVALID_JSON, INVALID_REQUEST, TOO_LARGE
 * @returns rejected with the errors of the operation
 */
export function execute(
  { row, parameters, query }: RequestedEndpoint,
  { headers }: RequestHead,
  bytes: Buffer | null,
  call: HttpCall,
  { operations }: HttpServerOptions,
): Promise<OperationResult> {
  const body = bytes === null ? undefined : parseBody(bytes, row.validators.body !== undefined);
  return row.handle(operations, readInput(row, { path: parameters, query, headers, body }), call);
}

/** Serializes the body of a result that is not a stream. Undefined if there is none. */
export function serializeResult({ serializers }: RouteRow, { status, body }: OperationResult): string | undefined {
  if (body === undefined) return undefined;
  const serialize = serializers[status];
  return serialize ? serialize(body as never) : JSON.stringify(body);
}

function authorize({ access, operation }: RouteRow, { headers }: RequestHead, options: HttpServerOptions): void {
  if (access === "none") return;
  const { keys, devKeyHosts, unavailableError } = options;
  const grant = keys.grantOf(headers.authorization);
  if (grant === null) throw unauthorized();
  if (devKeyHosts !== undefined) checkDevKeyHost(headers, devKeyHosts);
  checkAccess(grant, access);
  const problem = operation === "Operations.metrics" ? null : unavailableError(operation);
  if (problem !== null) throw problem;
}
