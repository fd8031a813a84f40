import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { unknownPathError } from "../http/send-problem.ts";

const ROUTES_BY_PATH = Map.groupBy(ROUTES, ({ path }) => path);

/** Returns the error for a request without a route, and undefined for others. Sets `Allow` if its path has routes for other methods. */
export function routingError(
  app: FastifyInstance,
  { is404, method: given, url }: FastifyRequest,
  reply: FastifyReply,
): GatewayError | undefined {
  const [path = ""] = url.split("?", 1);
  if (!is404 && !isMisrouted(given, path)) return undefined;
  // This constraint also finds the routes for plain requests.
  const hasRoute = (method: string) => app.findRoute({ method, url, constraints: { upgrade: "websocket" } }) !== null;
  const methods = app.supportedMethods.filter((method) => hasRoute(method) && !isMisrouted(method, path));
  // A GET without an upgrade does not reach a WebSocket.
  if (methods.length === 0 || methods.includes(given)) return unknownPathError();
  const allowed = methods.sort().join(", ");
  reply.header("allow", allowed);
  return new GatewayError("METHOD_NOT_ALLOWED", `This path does not support the method ${given}. Use one of: ${allowed}.`);
}

/** Whether the router takes the end of an endpoint's path for an ID, which it cannot be. An example is `GET /automations/preview`. */
function isMisrouted(given: string, path: string): boolean {
  const method = given === "HEAD" ? "GET" : given;
  if (ROUTES_BY_PATH.get(path)?.some((row) => row.method === method) !== false) return false;
  const at = path.lastIndexOf("/") + 1;
  const prefix = `${path.slice(0, at)}:`;
  const byId = ROUTES.find((row) => row.method === method && row.path.startsWith(prefix) && !row.path.includes("/", at));
  return byId?.validators.path?.({ [byId.path.slice(prefix.length)]: path.slice(at) }) === false;
}
