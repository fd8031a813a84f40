import { createHmac } from "node:crypto";
import type { BetterAuthPlugin, GenericEndpointContext } from "better-auth";
import { createAuthEndpoint, isAPIError } from "better-auth/api";
import { signJWT, verifyJWT } from "better-auth/plugins";
import { z } from "zod";
import type { ApplicationTokens } from "../../../../generated/gateway/types.ts";
import { hashOfToken } from "../../../core/security/tokens.ts";
import { type EndpointsOptions, enterTenant, findSignIn, tokenClaims } from "../endpoints.ts";
import { GRANT_TYPES, type IdentitySettings, mcpResource, OAUTH_PATHS } from "../protocol.ts";
import { APPLICATION_TOKENS, RefreshTokens } from "../refresh-tokens.ts";
import { SESSION_S } from "../session-origins.ts";
import { type Application, ApplicationStore } from "./application-store.ts";
import { checkResource, selectScopes } from "./authorization-request.ts";
import { oauthError, registerClient } from "./clients.ts";

export interface OauthOptions extends Pick<EndpointsOptions, "gateway" | "database" | "signing"> {
  readonly settings: IdentitySettings;
}

type Form = Readonly<Record<string, string | undefined>>;

/** A valid code or refresh token. */
interface Grant {
  readonly application: Application;
  /** Uses it up. Returns the next refresh token. */
  readonly consume: () => Promise<string>;
}

const TAKES_FORM = { method: "POST" as const, metadata: { allowedMediaTypes: ["application/x-www-form-urlencoded"] } };
const formFields = z.record(z.string(), z.string());

/** Endpoints of OAuth 2.1 for clients of the MCP endpoint. All are public clients, and no cookie authenticates them. */
export function oauthEndpoints(options: OauthOptions) {
  const { settings, database, signing } = options;
  const applications = new ApplicationStore(database.store);
  const refreshTokens = new RefreshTokens(database.store, APPLICATION_TOKENS);
  const resource = mcpResource(settings.publicUrl);
  const tokens = { ...signing, jwt: { ...signing.jwt, audience: resource } };

  /** Ends an application whose code or token somebody else may have. */
  const rejectReuse = async ({ id }: Application): Promise<never> => {
    await database.endSession("id", id);
    throw oauthError("invalid_grant", "The code or token was used before, so the access was revoked. Sign in again.");
  };

  const byCode = async (form: Form): Promise<Grant> => {
    const challenge = hashOfToken(required(form, "code_verifier"));
    const application = ofClient(await applications.withCode(required(form, "code")), form);
    const { id, redirectUri } = application;
    if (challenge !== application.challenge || (form["redirect_uri"] ?? redirectUri) !== redirectUri) throw invalidGrant();
    return { application, consume: async () => ((await applications.redeem(id)) ? refreshTokens.create(id) : rejectReuse(application)) };
  };

  const byRefreshToken = async (form: Form, secret: string): Promise<Grant> => {
    const token = required(form, "refresh_token");
    const owner = await refreshTokens.ownerOf(token, Date.now());
    const application = ofClient(await applications.read(owner?.sessionId ?? ""), form);
    if (owner?.isReused) return rejectReuse(application);
    // Clients refresh for several calls at once, and keep any of the responses. So all of these have the same next token.
    const next = createHmac("sha256", secret).update(`refresh ${token}`).digest("base64url");
    return { application, consume: () => refreshTokens.replace(token, Date.now(), next).then(() => next) };
  };

  const issue = async (context: GenericEndpointContext, form: Form, { application, consume }: Grant): Promise<ApplicationTokens> => {
    const { id, tenantId } = application;
    const scope = selectScopes(form["scope"], application.scope.split(" ")).join(" ");
    const caller = await findSignIn(context, id);
    if (caller === null) throw invalidGrant();
    const lifetime = await enterTenant(options, caller, tenantId, null).catch((error: unknown) => {
      throw isAPIError(error) && error.statusCode < 500 ? oauthError("invalid_grant", error.message) : error;
    });
    const accessToken = await signJWT(context, { options: tokens, payload: { ...tokenClaims(caller, tenantId, lifetime), scope } });
    const refreshToken = await consume();
    await applications.extend(id, Date.now(), SESSION_S * 1000);
    return { access_token: accessToken, token_type: "Bearer", expires_in: lifetime, refresh_token: refreshToken, scope };
  };

  return {
    id: "oauth",
    endpoints: {
      registerClient: createAuthEndpoint(OAUTH_PATHS.registration, { method: "POST" }, async (context) => {
        const { id, name, redirectUris } = registerClient(context.body);
        const fixed = { token_endpoint_auth_method: "none", grant_types: GRANT_TYPES, response_types: ["code"] };
        return Response.json({ client_id: id, client_name: name, redirect_uris: redirectUris, ...fixed }, { status: 201 });
      }),
      oauthToken: createAuthEndpoint(OAUTH_PATHS.token, TAKES_FORM, async (context) => {
        const form = formFields.safeParse(context.body).data ?? {};
        const type = required(form, "grant_type");
        if (!GRANT_TYPES.includes(type)) throw oauthError("unsupported_grant_type", `The grant_type must be ${GRANT_TYPES.join(" or ")}.`);
        checkResource(form["resource"], resource);
        const grant = await (type === "refresh_token" ? byRefreshToken(form, context.context.secret) : byCode(form));
        context.setHeader("cache-control", "no-store");
        return context.json(await issue(context, form, grant));
      }),
      revokeToken: createAuthEndpoint(OAUTH_PATHS.revocation, TAKES_FORM, async (context) => {
        const token = required(formFields.safeParse(context.body).data ?? {}, "token");
        const id = (await refreshTokens.ownerOf(token, Date.now()))?.sessionId ?? (await verifyJWT(token, tokens))?.["sid"];
        if (typeof id === "string") await database.endSession("id", id);
        return context.json({});
      }),
    },
  } satisfies BetterAuthPlugin;
}

function required(form: Form, name: string): string {
  const value = form[name];
  if (!value) throw oauthError("invalid_request", `The parameter ${name} is missing.`);
  return value;
}

function ofClient(application: Application | undefined, form: Form): Application {
  if (application?.clientId !== required(form, "client_id")) throw invalidGrant();
  return application;
}

function invalidGrant(): Error {
  return oauthError("invalid_grant", "The code or token is not valid. Sign in again.");
}
