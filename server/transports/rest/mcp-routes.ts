import type { FastifyInstance } from "fastify";
import { PATHS } from "../../../generated/gateway/paths.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { OriginPolicy } from "../http/origin-policy.ts";
import { toProblem } from "../http/problem.ts";
import { sendProblemDetails } from "../http/send-problem.ts";

const PATH = PATHS["Mcp.send"];

/** Adds what MCP demands of its endpoint, unlike REST: 403 for pages of other origins, and 405 where a server has no streams or sessions. */
export function addMcpRules(app: FastifyInstance, origins: Pick<OriginPolicy, "originError">): void {
  app.addHook("onRequest", (request, _reply, done) => {
    done(request.routeOptions.url === PATH ? (origins.originError(request.raw) ?? undefined) : undefined);
  });
  app.route({
    method: ["GET", "DELETE"],
    url: PATH,
    handler: (request, reply) => {
      const error = new GatewayError("INVALID_MESSAGE", "Use POST: this MCP server has no streams and no sessions.");
      sendProblemDetails(toProblem(error, request.id, 405), request, reply.header("allow", "POST"));
    },
  });
}
