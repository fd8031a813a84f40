import { type BetterAuthPlugin, type GenericEndpointContext, generateState, parseState } from "better-auth";
import {
  APIError,
  addOAuthServerContext,
  createAuthEndpoint,
  createAuthMiddleware,
  getOAuthState,
  getSessionFromCtx,
  sendVerificationEmailFn,
} from "better-auth/api";
import { setSessionCookie } from "better-auth/cookies";
import type { twoFactor } from "better-auth/plugins";
import { z } from "zod";
import { CUSTOM_ROUTES } from "../../../../generated/gateway/custom-routes.ts";
import type { SocialClient } from "../../../core/config/social-sign-in.ts";
import { freeInvitedAddress, mayJoin, signedIn } from "../endpoints.ts";
import type { GatewayLink } from "../gateway-link.ts";
import type { IdentitySettings } from "../protocol.ts";
import { FIRST_FACTOR_COOKIE, SOCIAL_CALLBACK } from "../session-origins.ts";
import { withBody } from "../spec-endpoint.ts";
import type { Accounts } from "../store/account-store.ts";
import { authorizationUrl, profileOf } from "./services.ts";
import type { Opened, SocialAccounts } from "./social-accounts.ts";

export interface SocialSignInOptions {
  readonly settings: Pick<IdentitySettings, "publicUrl" | "isOpen" | "socialClients">;
  readonly accounts: SocialAccounts;
  readonly store: Accounts;
  readonly gateway: GatewayLink;
  /** The plugin that asks for codes. */
  readonly codes: ReturnType<typeof twoFactor>;
  readonly onProblem: (level: string, message: string) => void;
}

/** Time within which a person enters their code, in seconds. */
const CODE_S = 600;
const { signIn: ROUTES } = CUSTOM_ROUTES;
const returning = z.object({ state: z.string().optional(), code: z.string().optional() });

/**
 * Sign-in with GitHub, Google and Microsoft. Replaces the library's two endpoints, which link accounts by other rules, store the tokens of
 * the service, and skip the second factor.
 */
export function socialSignIn({ settings, accounts, store, gateway, codes, onProblem }: SocialSignInOptions) {
  const { publicUrl, isOpen, socialClients = [] } = settings;
  const clientOf = (name: unknown): SocialClient => {
    const client = socialClients.find(({ service }) => service === name);
    if (client !== undefined) return client;
    throw new APIError("NOT_FOUND", { code: "PROVIDER_NOT_FOUND", message: "The gateway does not offer this way to sign in." });
  };
  const redirectUriOf = ({ context }: GenericEndpointContext, { service }: SocialClient) => `${context.baseURL}/callback/${service}`;

  /** @param linkingSession ID of the session whose account gets the link; null for a sign-in */
  const begin = async (context: GenericEndpointContext, linkingSession: string | null): Promise<{ url: string }> => {
    const client = clientOf(context.body.provider);
    await addOAuthServerContext({ service: client.service, linkingSession });
    const { state, codeVerifier } = await generateState(context);
    return { url: await authorizationUrl(client, { state, codeVerifier, redirectURI: redirectUriOf(context, client) }) };
  };

  const open = async (
    context: GenericEndpointContext,
    client: SocialClient,
    code: string,
    codeVerifier: string,
    linkingSession: unknown,
  ): Promise<Opened> => {
    try {
      const profile = await profileOf(client, { code, codeVerifier, redirectURI: redirectUriOf(context, client) });
      if (typeof profile === "string") return { error: profile };
      if (linkingSession) {
        // The session may have been ended meanwhile.
        const session = (await getSessionFromCtx(context))?.session;
        return session && session.id === linkingSession
          ? await accounts.link(client.service, profile.sub, session.userId)
          : { error: "FAILED" };
      }
      return await accounts.open(client.service, profile, {
        isOpen,
        isInvited: (email) => mayJoin(gateway, context, email),
        free: (email) => freeInvitedAddress(store, gateway, context, email),
      });
    } catch (error) {
      // The library throws the body of the service's response.
      const { message, error: reason } = error as { readonly message?: string; readonly error?: string };
      onProblem("warn", `A sign-in with ${client.service} failed: ${message || reason}`);
      return { error: "FAILED" };
    }
  };

  const isCallback = ({ path }: { readonly path?: string | undefined }) => path === SOCIAL_CALLBACK;
  /** Sends a person whose session was withdrawn to the page that asks for their code. */
  const askForCode = createAuthMiddleware(async (context) => {
    if ((context.context.returned as { readonly twoFactorRedirect?: boolean } | undefined)?.twoFactorRedirect !== true) return;
    const { name, attributes } = context.context.createAuthCookie(FIRST_FACTOR_COOKIE, { maxAge: CODE_S });
    if (!isCallback(context)) {
      if (context.getCookie(name)) context.setCookie(name, "", { ...attributes, maxAge: 0 });
      return;
    }
    await context.setSignedCookie(name, String(context.params?.["id"]), context.context.secret, attributes);
    throw context.redirect(`${publicUrl}/sign-in?step=code#${encodeURIComponent((await getOAuthState())?.callbackURL ?? "")}`);
  });

  return {
    id: "social-sign-in",
    endpoints: {
      signInSocial: createAuthEndpoint("/sign-in/social", withBody(ROUTES.signInAtService), async (context) => {
        return context.json(await begin(context, null));
      }),
      // It ends as a sign-in with the service, which the audit shows.
      linkService: createAuthEndpoint("/services/link", withBody(ROUTES.linkService), async (context) => {
        return context.json(await begin(context, (await signedIn(context)).session.id));
      }),
      unlinkService: createAuthEndpoint("/services/unlink", withBody(ROUTES.unlinkService), async (context) => {
        if (await accounts.unlink(context.body.provider, (await signedIn(context)).session)) return context.json({ success: true });
        throw new APIError("CONFLICT", {
          code: "LAST_LINK",
          message: "Only a linked service can be removed, and a password or another service has to remain.",
        });
      }),
      callbackOAuth: createAuthEndpoint(SOCIAL_CALLBACK, { method: "GET", query: returning }, async (context) => {
        const client = clientOf(context.params["id"]);
        const { codeVerifier, callbackURL, errorURL, serverContext } = await parseState(context);
        const { code } = context.query;
        // Otherwise one service would get the code of another.
        const isExpected = code && serverContext?.["service"] === client.service;
        const opened = isExpected
          ? await open(context, client, code, codeVerifier, serverContext?.["linkingSession"])
          : { error: "FAILED" };
        const { internalAdapter, options } = context.context;
        const user = "userId" in opened ? await internalAdapter.findUserById(opened.userId) : null;
        if (user === null) {
          const failed = new URL(errorURL ?? "sign-in", `${publicUrl}/`);
          failed.searchParams.set("error", "error" in opened ? opened.error : "FAILED");
          failed.searchParams.set("service", client.service);
          throw context.redirect(failed.href);
        }
        if ("isNew" in opened && !user.emailVerified && options.emailVerification) {
          // The library reads the body, and this request has none.
          await sendVerificationEmailFn({ ...context, body: {} }, user);
        }
        await setSessionCookie(context, { session: await internalAdapter.createSession(user.id), user });
        throw context.redirect(callbackURL);
      }),
    },
    hooks: {
      after: [...codes.hooks.after.map(({ handler }) => ({ matcher: isCallback, handler })), { matcher: () => true, handler: askForCode }],
    },
  } satisfies BetterAuthPlugin;
}
