import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { TestIssuer } from "../../../test/fixtures/test-issuer.ts";
import { displayUrl, findEndpoints, findKeys } from "./key-search.ts";
import { signInWith } from "./sign-in.ts";

const CONFIG = { devMode: false, authUrl: null, namedIssuers: [], builtinIdentity: null, authClientId: "web", authScope: "openid" };

/** Lets an issuer answer with metadata. Returns its endpoints. */
function publish(issuer: TestIssuer, fields: object = {}) {
  const [authorizationEndpoint, tokenEndpoint] = [`${issuer.url}/authorize`, `${issuer.url}/token`];
  const metadata = { issuer: issuer.url, authorization_endpoint: authorizationEndpoint, token_endpoint: tokenEndpoint, ...fields };
  issuer.answer = { status: 200, body: JSON.stringify(metadata) };
  return { authorizationEndpoint, tokenEndpoint };
}

test("the pages learn whether people have accounts, can get email, and may sign up", async () => {
  const of = (config: object) => signInWith(stub({ ...CONFIG, ...config }), Date.now)();
  expect(await of({ devMode: true })).toBeNull();
  expect(await of({ builtinIdentity: { smtpUrl: null, isOpen: true } })).toEqual({ hasAccounts: true, canSendEmail: false, isOpen: true });
  expect(await of({ builtinIdentity: { smtpUrl: "smtp:", isOpen: false } })).toMatchObject({ canSendEmail: true, isOpen: false });
});

test("the endpoints of an issuer are looked for again after a pause, and kept once they are found", async () => {
  const issuer = await TestIssuer.start();
  let now = 0;
  const named = { ...CONFIG, authUrl: issuer.url, name: "lab", authAudience: ["a", "b"] };
  const namedIssuers = [named, { ...named, authClientId: null }];
  const signIn = signInWith(stub({ ...CONFIG, authUrl: issuer.url, authAudience: ["gateway"], namedIssuers }), () => now);
  expect(await signIn()).toEqual({ issuers: [] });
  expect(await findEndpoints(issuer.url)).toBeNull();
  const client = { clientId: "web", scope: "openid", ...publish(issuer) };
  now = 29_999;
  expect(await signIn()).toEqual({ issuers: [] });
  now = 30_000;
  const issuers = [
    { name: new URL(issuer.url).host, audience: "gateway", ...client },
    { name: "lab", ...client },
  ];
  await expect.poll(signIn).toEqual({ issuers });
  issuer.answer = null;
  now = 90_000;
  expect(await signIn()).toEqual({ issuers });
});

test("metadata counts only if it is the issuer's own and names HTTP URLs, and a key set only if it has keys", async () => {
  const issuer = await TestIssuer.start();
  for (const fields of [{ issuer: `${issuer.url}/other` }, { authorization_endpoint: "javascript:0" }, { token_endpoint: "token" }]) {
    publish(issuer, fields);
    expect(await findEndpoints(issuer.url)).toBeNull();
  }
  publish(issuer, { jwks_uri: "data:,{}", keys: [] });
  await expect(findKeys(issuer.url, null)).rejects.toThrow(/which is not https.*200, but no keys/);
  await issuer.stop();
  await expect(findKeys(issuer.url, null)).rejects.toThrow(/^[^;]+$/);
  expect(displayUrl("https://user:secret@login.example:8443/keys?code=secret#secret")).toBe("https://login.example:8443/keys");
});
