import { Agent, request as send } from "node:http";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { CUSTOM_ROUTES } from "../../../generated/gateway/custom-routes.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { IdentityAddress } from "../../identity/builtin/builtin-identity.ts";
import { ADDRESS_HEADER, AUTH_PATH, LOGOUT_PATH, OAUTH_PATHS, PROXY_KEY_HEADER } from "../../identity/provider/protocol.ts";
import type { ReverseProxies } from "../http/reverse-proxies.ts";
import { unknownPathError } from "../http/send-problem.ts";

export interface IdentityRoutesOptions {
  readonly proxies: ReverseProxies;
  readonly identity: { address(): IdentityAddress };
}

/** Like the global agent, which uses a proxy if `NODE_USE_ENV_PROXY` is set. */
const DIRECT = new Agent({ keepAlive: true, timeout: 5000 });

/** Endpoints of the library that the gateway forwards besides those of the spec. All others stay closed, whatever an upgrade adds. */
const FORWARDED = {
  GET: [
    ...[".well-known/jwks.json", "get-session", "verify-email", "device", "sso/callback/:providerId", "callback/:service"],
    ...["passkey/list-user-passkeys", "passkey/generate-register-options", "passkey/generate-authenticate-options"],
  ],
  POST: [
    ...["sign-up/email", "sign-in/email", "sign-in/sso", "sign-out", "send-verification-email", "request-password-reset", "reset-password"],
    ...["change-password", "two-factor/enable", "two-factor/disable", "two-factor/verify-totp", "two-factor/verify-backup-code"],
    ...["two-factor/generate-backup-codes", "passkey/verify-registration", "passkey/verify-authentication", "passkey/delete-passkey"],
    ...["passkey/update-passkey", "device/approve", "device/deny"],
  ],
} as const;
/** Providers and OAuth clients send a form. Its token authenticates it, and no cookie does. */
const FORM_PATHS = [`${LOGOUT_PATH}/:providerId`, ...Object.values(OAUTH_PATHS)].map((path) => AUTH_PATH + path);
/** Request headers that are passed on. The client's address comes from the gateway alone. */
const REQUEST_HEADERS = [
  "accept",
  "content-type",
  "cookie",
  "origin",
  "referer",
  "sec-fetch-site",
  "sec-fetch-mode",
  "sec-fetch-dest",
  "user-agent",
];
const RESPONSE_HEADERS = ["content-type", "set-cookie", "cache-control", "location", "ratelimit", "ratelimit-policy"];
const BODY_BYTES = 32 * 1024;
const TIMEOUT_MS = 30_000;

/** Serves the endpoints by which people sign in. */
export function addIdentityRoutes(app: FastifyInstance, options: IdentityRoutesOptions): void {
  app.removeAllContentTypeParsers();
  // Pages of other sites can send this type only after a preflight request, which the gateway rejects.
  app.addContentTypeParser("application/json", { parseAs: "buffer", bodyLimit: BODY_BYTES }, (_request, body, done) => done(null, body));
  const handler = (request: FastifyRequest, reply: FastifyReply) => forward(request, reply, options);
  for (const path of FORWARDED.GET) app.get(`${AUTH_PATH}/${path}`, handler);
  for (const path of FORWARDED.POST) app.post(`${AUTH_PATH}/${path}`, handler);
  for (const { method, path } of [...Object.values(CUSTOM_ROUTES.signIn), ...Object.values(CUSTOM_ROUTES.applications)]) {
    if (!FORM_PATHS.includes(path)) app.route({ method, url: path, handler });
  }
  app.register(async (forms) => {
    const options = { parseAs: "buffer", bodyLimit: BODY_BYTES } as const;
    forms.addContentTypeParser("application/x-www-form-urlencoded", options, (_request, body, done) => done(null, body));
    for (const path of FORM_PATHS) forms.post(path, handler);
  });
}

/** Sends a request on to the identity process. */
async function forward(request: FastifyRequest, reply: FastifyReply, { proxies, identity }: IdentityRoutesOptions): Promise<FastifyReply> {
  const { url, proxyKey } = identity.address();
  const { method, headers, body } = request;
  const target = new URL(`${url}${request.url}`);
  // A URL resolves dots and backslashes in a parameter, which would lead to an endpoint that is not forwarded.
  if (target.pathname !== request.url.split("?", 1)[0]) throw unknownPathError();
  const { promise, resolve, reject } = Promise.withResolvers<import("node:http").IncomingMessage>();
  const upstream = send(target, {
    method,
    agent: DIRECT,
    timeout: TIMEOUT_MS,
    headers: {
      ...Object.fromEntries(REQUEST_HEADERS.flatMap((name) => (headers[name] === undefined ? [] : [[name, headers[name]]]))),
      [ADDRESS_HEADER]: proxies.callerOf(request.raw),
      [PROXY_KEY_HEADER]: proxyKey,
      ...(body === undefined ? {} : { "content-length": (body as Buffer).length }),
    },
  });
  upstream.on("response", resolve).on("error", reject);
  upstream.on("timeout", () => upstream.destroy(new Error("The identity process did not respond in time.")));
  upstream.end(body);
  const answer = await promise.catch(() => {
    throw new GatewayError("UPSTREAM_TIMEOUT", "The identity service does not respond. Retry later.", { retryAfterMs: 2000 });
  });
  for (const name of RESPONSE_HEADERS) if (answer.headers[name] !== undefined) reply.header(name, answer.headers[name]);
  const retryAfter = answer.headers["x-retry-after"];
  if (retryAfter !== undefined) reply.header("retry-after", retryAfter);
  return reply
    .code(answer.statusCode ?? 502)
    .headers({ "x-content-type-options": "nosniff", "referrer-policy": "no-referrer", "content-security-policy": "default-src 'none'" })
    .send(answer);
}
