import type { JWTPayload } from "jose";
import { expect, test } from "vitest";
import { type IssuerLayout, TestIssuer } from "../../../test/fixtures/test-issuer.ts";
import { testVerifier } from "./testing/test-verifier.ts";

/** An identity provider as its documentation describes it, and how `docs/operate/sign-in.md` sets the gateway up for it. */
interface Provider extends IssuerLayout {
  env: Record<string, string>;
  /** Claims of a token in addition to `iss`, `iat` and `exp`. */
  claims: (issuer: string) => JWTPayload;
  /** Claims of a token for another application. */
  other: JWTPayload;
  bearer: { userId: string; tenantId: string; email: string };
  /** Writes the issuer into tokens without its scheme. */
  hasPlainIssuer?: true;
}

const DIRECTORY = "0f4b7a1c-8f4e-4a52-9d55-6f0f7a3c1b2d";
const CLIENT = "3n4b5urk1ft4fl3mg5e62d9ado";

const PROVIDERS: Record<string, Provider> = {
  Keycloak: {
    path: "/realms/acme",
    keysPath: "/realms/acme/protocol/openid-connect/certs",
    env: { AUTH_AUDIENCE: "diminuendo", AUTH_TENANT: "acme" },
    claims: () => ({ aud: ["diminuendo", "account"], azp: "web", typ: "Bearer", sub: DIRECTORY, email: "ada@example.com" }),
    other: { aud: "account" },
    bearer: { userId: DIRECTORY, tenantId: "acme", email: "ada@example.com" },
  },
  "Microsoft Entra ID": {
    path: `/${DIRECTORY}/v2.0`,
    keysPath: `/${DIRECTORY}/discovery/v2.0/keys`,
    env: { AUTH_AUDIENCE: CLIENT, AUTH_TENANT_CLAIM: "tid", AUTH_EMAIL_CLAIM: "preferred_username" },
    claims: () => ({
      aud: CLIENT,
      ver: "2.0",
      tid: DIRECTORY,
      sub: "AAAAAAAAAAAAAAAAAAAAAIkzqFVrSaSaFHy782bbtaQ",
      preferred_username: "ada@x.y",
    }),
    other: { aud: "00000003-0000-0000-c000-000000000000" },
    bearer: { userId: "AAAAAAAAAAAAAAAAAAAAAIkzqFVrSaSaFHy782bbtaQ", tenantId: DIRECTORY, email: "ada@x.y" },
  },
  Okta: {
    path: "/oauth2/default",
    keysPath: "/oauth2/default/v1/keys",
    env: { AUTH_AUDIENCE: "api://default", AUTH_TENANT: "acme", AUTH_EMAIL_CLAIM: "sub" },
    claims: () => ({ ver: 1, aud: "api://default", cid: CLIENT, uid: "00uid4BxXw6I6TV4m0g3", sub: "ada@example.com" }),
    other: { aud: "api://payroll" },
    bearer: { userId: "ada@example.com", tenantId: "acme", email: "ada@example.com" },
  },
  Auth0: {
    path: "/",
    keysPath: "/.well-known/jwks.json",
    env: {
      AUTH_AUDIENCE: "https://gateway.acme.example",
      AUTH_TENANT_CLAIM: "https://acme.example/tenant",
      AUTH_EMAIL_CLAIM: "https://acme.example/email",
    },
    claims: (issuer) => ({
      aud: ["https://gateway.acme.example", `${issuer}userinfo`],
      sub: "auth0|64f1c0ffee",
      "https://acme.example/tenant": "acme",
      "https://acme.example/email": "ada@example.com",
    }),
    other: { aud: ["https://payroll.acme.example"] },
    bearer: { userId: "auth0|64f1c0ffee", tenantId: "acme", email: "ada@example.com" },
  },
  "Amazon Cognito": {
    path: "/eu-west-1_Ab12Cd34E",
    keysPath: "/eu-west-1_Ab12Cd34E/.well-known/jwks.json",
    env: { AUTH_AUDIENCE: CLIENT, AUTH_TENANT: "acme" },
    claims: () => ({ client_id: CLIENT, token_use: "access", scope: "openid", username: "ada", sub: DIRECTORY }),
    other: { client_id: "another-client" },
    bearer: { userId: DIRECTORY, tenantId: "acme", email: "" },
  },
  Google: {
    path: "",
    keysPath: "/oauth2/v3/certs",
    env: { AUTH_AUDIENCE: `${CLIENT}.apps.googleusercontent.com, another-client`, AUTH_TENANT_CLAIM: "hd" },
    claims: () => ({
      aud: `${CLIENT}.apps.googleusercontent.com`,
      hd: "acme.example",
      sub: "110169484474386276334",
      email: "ada@acme.example",
    }),
    other: { aud: "somebody-else" },
    bearer: { userId: "110169484474386276334", tenantId: "acme.example", email: "ada@acme.example" },
    hasPlainIssuer: true,
  },
};

test.each(Object.entries(PROVIDERS))("tokens of %s let their bearers in, those for other applications do not", async (_name, provider) => {
  const issuer = await TestIssuer.startAt(provider, "ES256");
  const verifier = await testVerifier(issuer.url, { env: provider.env });
  // What the usual token of the tests has and this provider's does not.
  const none = { tenant_id: undefined, email: undefined };
  const claims = { ...none, ...provider.claims(issuer.url) };
  const options = provider.hasPlainIssuer ? { issuer: new URL(issuer.url).host } : {};
  expect(await verifier.verify(await issuer.token(claims, options), "192.0.2.1")).toMatchObject(provider.bearer);
  const refused = verifier.verify(await issuer.token({ ...claims, ...provider.other }, options), "192.0.2.1");
  await expect(refused).rejects.toMatchObject({ code: "AUTH_FAILED" });
});
