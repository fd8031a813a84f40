import type { BetterAuthPlugin } from "better-auth";
import { createAuthEndpoint } from "better-auth/api";
import { CUSTOM_ROUTES } from "../../../../generated/gateway/custom-routes.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { AllowedApplication } from "../../../../generated/gateway/types.ts";
import { restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { type EndpointsOptions, enterTenant, findSignIn, notSignedIn, type SignedIn, signedIn } from "../endpoints.ts";
import { type IdentitySettings, issuerUrl, mcpResource } from "../protocol.ts";
import { APPLICATION_METHOD, CONSENT_PATH } from "../session-origins.ts";
import type { SignInEvents } from "../sign-in-events.ts";
import { withBody } from "../spec-endpoint.ts";
import { type Application, ApplicationStore } from "./application-store.ts";
import { answerUrl, BASIC_SCOPE, readAuthorization } from "./authorization-request.ts";
import { DOCUMENT_BYTES, destinationOf } from "./clients.ts";

export interface ConsentOptions extends Pick<EndpointsOptions, "gateway" | "database"> {
  readonly settings: IdentitySettings;
  readonly events: Pick<SignInEvents, "addSession">;
}

/** Lifetime of an authorization code, in ms. */
const CODE_MS = 300_000;
const { applications: ROUTES } = CUSTOM_ROUTES;

/** Endpoints by which a person who is signed in allows, lists and revokes applications. */
export function consentEndpoints(options: ConsentOptions) {
  const { settings, database, events } = options;
  const applications = new ApplicationStore(database.store);
  const fetchDocument = restrictedFetch(settings.providerNetworks, undefined, { maxBytes: DOCUMENT_BYTES });
  const read = (query: string) => readAuthorization(query, mcpResource(settings.publicUrl), fetchDocument);
  const iss = issuerUrl(settings.publicUrl);
  /** A single sign-on opens only one tenant, so it shows only the applications that began there. */
  const visibleTo = async ({ user, session }: SignedIn) =>
    (await applications.ofPerson(user.id, Date.now())).filter(({ provider }) => !session.provider || provider === session.provider);

  return {
    id: "consent",
    endpoints: {
      describeRequest: createAuthEndpoint("/applications/request", withBody(ROUTES.describe), async (context) => {
        // Strangers must not make the gateway fetch documents.
        await signedIn(context);
        const request = await read(context.body.query);
        const denialUrl = answerUrl(request, { error: "access_denied", iss });
        return context.json({ ...shownClient(request), scopes: request.scopes, denialUrl });
      }),
      allowApplication: createAuthEndpoint(CONSENT_PATH, withBody(ROUTES.allow), async (context) => {
        const caller = await signedIn(context);
        const { query, tenantId, scopes: chosen } = context.body;
        const request = await read(query);
        await enterTenant(options, caller, tenantId, null);
        const { userId, mfa = false, provider = null } = caller.session;
        const expiry = { expiresAt: new Date(Date.now() + CODE_MS) };
        const { id, ipAddress } = await context.context.internalAdapter.createSession(userId, false, expiry, true);
        const scopes = request.scopes.filter((scope) => scope === BASIC_SCOPE || chosen.includes(scope));
        const code = await applications.add(id, tenantId, { ...request, scopes });
        // A new password may have ended all sessions while the document was fetched.
        if ((await findSignIn(context, caller.session.id)) === null) {
          await database.endSession("id", id);
          throw notSignedIn();
        }
        const address = ipAddress || null;
        await events.addSession({ sessionId: id, userId, address, secondFactor: mfa, method: APPLICATION_METHOD, provider });
        for (const unused of (await visibleTo(caller)).slice(LIMITS.applications)) await database.endSession("id", unused.id);
        return context.json({ url: answerUrl(request, { code, iss }) });
      }),
      listApplications: createAuthEndpoint("/applications", { method: "GET" }, async (context) => {
        return context.json({ applications: (await visibleTo(await signedIn(context))).map(shownApplication) });
      }),
      revokeApplication: createAuthEndpoint("/applications/revoke", withBody(ROUTES.revoke), async (context) => {
        const ending = (await visibleTo(await signedIn(context))).filter(({ id }) => id === context.body.id);
        for (const { id } of ending) await database.endSession("id", id);
        return context.json({ ended: ending.length });
      }),
    },
  } satisfies BetterAuthPlugin;
}

function shownClient({ name, clientId, redirectUri }: Pick<Application, "name" | "clientId" | "redirectUri">) {
  return { name, publisher: URL.parse(clientId)?.host ?? null, destination: destinationOf(redirectUri) };
}

function shownApplication(application: Application): AllowedApplication {
  const { id, tenantId, scope, createdAt, updatedAt } = application;
  return { id, ...shownClient(application), tenantId, scopes: scope.split(" "), createdAt, updatedAt };
}
