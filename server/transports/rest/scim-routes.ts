import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { found } from "../../core/request/resource.ts";
import { hashOfToken } from "../../core/security/tokens.ts";
import { bearerOf } from "../../core/util/http-headers.ts";
import type { Scim } from "../../identity/people/directory/directory-parts.ts";
import { type Attributes, checkAttributeCount, storedAttributes } from "../../identity/people/directory/scim/attributes.ts";
import { resourceTypes, schemas, serviceProviderConfig } from "../../identity/people/directory/scim/discovery.ts";
import { parseFilter } from "../../identity/people/directory/scim/filter.ts";
import { errorMessage, listMessage, SCIM_PATH, ScimError } from "../../identity/people/directory/scim/messages.ts";
import { applyPatch } from "../../identity/people/directory/scim/patch.ts";
import type { ScimCall, ScimResources } from "../../identity/people/directory/scim/resources.ts";
import { Selection } from "../../identity/people/directory/scim/selection.ts";
import { problemHeaders, toProblem } from "../http/problem.ts";
import type { ReverseProxies } from "../http/reverse-proxies.ts";
import { translateFastifyError, unknownPathError } from "../http/send-problem.ts";
import { parseJsonInSlices } from "../pipeline/decode.ts";
import type { RequestLimits } from "./request-limits.ts";

export interface ScimRoutesOptions extends Pick<ModuleContext, "logger"> {
  readonly scim: Scim;
  readonly limits: Pick<RequestLimits, "countScim">;
  readonly proxies: ReverseProxies;
}

type Handler = (call: ScimCall, request: FastifyRequest, reply: FastifyReply) => Promise<object | undefined>;
type AddRoute = (method: string | string[], path: string, handle: Handler) => void;

const MEDIA_TYPE = "application/scim+json; charset=utf-8";
const WRITES = ["POST", "PUT", "PATCH", "DELETE"];
/** Optional endpoints of the standard that are not served. */
const UNSUPPORTED = ["Bulk", "Me", ".search", "Users/.search", "Groups/.search"];

/** Serves SCIM 2.0 (RFC 7644), by which the directory of a company manages members. */
export function addScimRoutes(app: FastifyInstance, { scim, limits, proxies, logger }: ScimRoutesOptions): void {
  const calls = new WeakMap<FastifyRequest, ScimCall>();
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", { parseAs: "buffer" }, (_request, body, done) => done(null, body));
  app.setErrorHandler((error: FastifyError, request, reply) => sendError(error, request, reply, logger));
  // Before the body is read.
  app.addHook("onRequest", async (request, reply) => {
    reply.headers({ "cache-control": "no-store", "x-content-type-options": "nosniff", "x-request-id": request.id });
    const { providerId } = request.params as { providerId: string };
    const token = bearerOf(request.headers) ?? "";
    const source = { address: proxies.callerOf(request.raw), correlationId: request.id };
    const directory = await scim.directories.authenticate(providerId, token, source);
    const { headers, rejection } = await limits.countScim(hashOfToken(token));
    reply.headers(headers);
    if (rejection !== null) throw rejection;
    const selection = new Selection(parameter(request, "attributes"), parameter(request, "excludedAttributes"));
    calls.set(request, { ...directory, baseUrl: `${proxies.urlFor(request.raw) ?? ""}${SCIM_PATH}/${providerId}`, selection });
  });
  const add: AddRoute = (method, path, handle) =>
    void app.route({
      method,
      url: `${SCIM_PATH}/:providerId/${path}`,
      bodyLimit: LIMITS.scimBodyBytes,
      handler: async (request, reply) => {
        const answer = await handle(calls.get(request) as ScimCall, request, reply);
        return answer === undefined ? reply.code(204).send() : reply.type(MEDIA_TYPE).send(JSON.stringify(answer));
      },
    });
  addResources(add, scim, "Users", scim.users);
  addResources(add, scim, "Groups", scim.groups);
  addDiscovery(add);
  for (const path of UNSUPPORTED) add(["GET", ...WRITES], path, rejecting(501, `The gateway does not support ${path}.`));
  add(["GET", ...WRITES], "*", () => Promise.reject(unknownPathError()));
}

function addDiscovery(add: AddRoute): void {
  const addReadOnly = (path: string, read: Handler) => {
    add("GET", path, read);
    add(WRITES, path, rejecting(405, "This resource is read-only.", { allow: "GET, HEAD" }));
  };
  addReadOnly("ServiceProviderConfig", async ({ baseUrl }) => serviceProviderConfig(baseUrl));
  for (const [path, describe] of Object.entries({ ResourceTypes: resourceTypes, Schemas: schemas })) {
    addReadOnly(path, async ({ baseUrl }) => listMessage(describe(baseUrl)));
    addReadOnly(`${path}/:id`, async ({ baseUrl }, request) => {
      const description = describe(baseUrl).find(({ id }) => id === resourceId(request));
      return found(description, "resource");
    });
  }
}

function rejecting(status: number, detail: string, headers: Record<string, string> = {}): Handler {
  return async (_call, _request, reply) => {
    reply.code(status).headers(headers);
    return errorMessage(status, detail);
  };
}

function addResources(add: AddRoute, { directories }: Scim, path: string, resources: ScimResources): void {
  const change = <Result>(call: ScimCall, run: (current: ScimCall) => Promise<Result>) =>
    directories.change(call, (directory) => run({ ...call, ...directory }));
  const read = async (call: ScimCall, id: string) => call.selection.of(await resources.read(call, id));
  add("GET", path, async (call, request) => {
    const filter = parameter(request, "filter");
    const startIndex = Math.max(integer(request, "startIndex") ?? 1, 1);
    const limit = Math.min(Math.max(integer(request, "count") ?? LIMITS.scimPage, 0), LIMITS.scimPage);
    const page = await resources.list(call, { filter: filter ? parseFilter(filter) : null, offset: startIndex - 1, limit });
    const shown = page.resources.map((resource) => call.selection.of(resource));
    return listMessage(shown, page.total, startIndex);
  });
  add("POST", path, async (call, request, reply) => {
    const attributes = storedAttributes(await parseBody(request));
    const id = await change(call, (current) => resources.create(current, attributes));
    reply.code(201).header("location", `${call.baseUrl}/${path}/${id}`);
    return read(call, id);
  });
  add("GET", `${path}/:id`, (call, request) => read(call, resourceId(request)));
  add(["PUT", "PATCH"], `${path}/:id`, async (call, request) => {
    const [body, isPatch] = [await parseBody(request), request.method === "PATCH"];
    const changed = (attributes: Attributes) => storedAttributes(isPatch ? applyPatch(attributes, body) : body);
    await change(call, (current) => resources.update(current, resourceId(request), changed));
    // A group may have many members, and a directory changes them one by one.
    return isPatch && path === "Groups" && !parameter(request, "attributes") ? undefined : read(call, resourceId(request));
  });
  add("DELETE", `${path}/:id`, (call, request) =>
    change(call, (current) => resources.delete(current, resourceId(request))).then(() => undefined),
  );
}

function resourceId({ params }: FastifyRequest): string {
  return (params as { id: string }).id;
}

async function parseBody({ body }: FastifyRequest): Promise<unknown> {
  const value = await parseJsonInSlices(Buffer.isBuffer(body) ? body : Buffer.alloc(0), LIMITS.bulkJsonValues);
  if (value instanceof GatewayError) throw new ScimError("invalidSyntax", value.message);
  checkAttributeCount(value);
  return value;
}

function parameter({ query }: FastifyRequest, name: string): string | undefined {
  const value = (query as Record<string, string | string[] | undefined>)[name];
  if (Array.isArray(value)) throw new ScimError("invalidValue", `The parameter ${name} must be given once.`);
  return value;
}

function integer(request: FastifyRequest, name: string): number | undefined {
  const text = parameter(request, name);
  if (text !== undefined && !/^-?\d{1,15}$/.test(text)) throw new ScimError("invalidValue", `The parameter ${name} must be an integer.`);
  return text === undefined ? undefined : Number(text);
}

function sendError(error: FastifyError | ScimError, request: FastifyRequest, reply: FastifyReply, logger: Logger): FastifyReply {
  if (error instanceof ScimError) {
    return reply
      .code(error.status)
      .type(MEDIA_TYPE)
      .send(JSON.stringify(errorMessage(error.status, error.message, error.scimType)));
  }
  const shown = toGatewayError(translateFastifyError(error, request), () => logger.child({ requestId: request.id, operation: "scim" }));
  const problem = toProblem(shown, request.id);
  reply.code(problem.status).headers(problemHeaders(problem)).type(MEDIA_TYPE);
  return reply.send(JSON.stringify(errorMessage(problem.status, problem.detail)));
}
