import { expect, test } from "vitest";
import { ConfigError, readConfig } from "./environment.ts";
import type { Env } from "./variables.ts";

const FIRST = "https://login.example.com";
const TWO = { NODE_ENV: "production", AUTH_URL: `${FIRST}, acme=https://acme.example/oauth2` };
const BOUND = { ...TWO, AUTH_TENANTS: "main,lab", AUTH_TENANTS_ACME: "acme", AUTH_AUDIENCE_ACME: "diminuendo" };

function problemsOf(env: Env): readonly string[] {
  try {
    readConfig(env);
  } catch (error) {
    if (error instanceof ConfigError) return error.problems;
    throw error;
  }
  return [];
}

test("each issuer has its own settings, and inherits none", () => {
  const config = readConfig({
    ...BOUND,
    JWKS_URL: `${FIRST}/keys`,
    AUTH_EMAIL_CLAIM: "mail",
    AUTH_TENANT_CLAIM_ACME: "org",
    AUTH_CLIENT_ID_ACME: "console",
  });
  expect(config).toMatchObject({
    authUrl: FIRST,
    jwksUrl: `${FIRST}/keys`,
    authEmailClaim: "mail",
    authTenants: ["main", "lab"],
    authClientId: null,
  });
  expect(config.namedIssuers).toEqual([
    {
      name: "acme",
      authUrl: "https://acme.example/oauth2",
      jwksUrl: null,
      authAudience: ["diminuendo"],
      authTenantClaim: "org",
      authEmailClaim: "email",
      authTenant: null,
      authTenants: ["acme"],
      authClientId: "console",
      authScope: "openid profile email",
    },
  ]);
});

test.each<[string, Env, string]>([
  ["the first issuer without tenants", { AUTH_TENANTS: "" }, "AUTH_TENANTS: is missing."],
  ["another issuer without tenants", { AUTH_TENANTS_ACME: "" }, "AUTH_TENANTS_ACME: is missing."],
  ["another issuer without an audience", { AUTH_AUDIENCE_ACME: "" }, "AUTH_AUDIENCE_ACME: is missing."],
  ["tenants that are none", { AUTH_TENANTS_ACME: "acme,-x" }, "AUTH_TENANTS_ACME: must be * or"],
  ["one tenant beside a list", { AUTH_TENANT_ACME: "acme" }, "AUTH_TENANT_ACME: must not be set together with AUTH_TENANTS_ACME."],
  ["a key set that is no URL", { JWKS_URL_ACME: "keys" }, "JWKS_URL_ACME: must be an http or https URL."],
  ["an issuer without a name", { AUTH_URL: `${BOUND.AUTH_URL},https://other.example` }, "AUTH_URL: must have a name"],
  ["an issuer that is named twice", { AUTH_URL: `${BOUND.AUTH_URL},acme=https://other.example` }, "AUTH_URL: must not use the name acme."],
  ["an issuer that is there twice", { AUTH_URL: `${FIRST},acme=${FIRST}/` }, "AUTH_URL: must name each issuer only once."],
])("%s is the only problem, and names its setting", (_name, changed, prefix) => {
  expect(problemsOf({ ...BOUND, ...changed })).toEqual([expect.stringMatching(new RegExp(`^${prefix.replace(/[.*]/g, "\\$&")}`))]);
});

test("a single issuer needs no tenants, and may have a comma in its path", () => {
  const config = readConfig({ NODE_ENV: "production", AUTH_URL: `${FIRST}/a,b=c` });
  expect(config).toMatchObject({ authUrl: `${FIRST}/a,b=c`, authTenants: "*", namedIssuers: [] });
});
