import { auth, type OAuthClientProvider } from "@modelcontextprotocol/client";
import { decodeJwt } from "jose";
import { expect, test } from "vitest";
import { freePort } from "../../../scripts/test/free-port.ts";
import { IdentityGateway, Person } from "../fixtures/identity-gateway.ts";

test("the MCP library signs in below a path prefix, and a removed member's token stays revoked after they rejoin", async () => {
  const port = await freePort();
  const url = `http://localhost:${port}/agents`;
  const gateway = await IdentityGateway.start({ PORT: String(port), PUBLIC_URL: url });
  const [ada, bob] = [await gateway.owner(), new Person(url)];
  await bob.join(await ada.invite("bob@example.com"), "bob@example.com");

  // biome-ignore lint/suspicious/noExplicitAny: holds whatever the library stores
  const kept: any = {};
  const keep = (name: string) => (value: unknown) => void Object.assign(kept, { [name]: value });
  const redirectUrl = "http://127.0.0.1/back";
  const provider: OAuthClientProvider = {
    redirectUrl,
    clientMetadata: { client_name: "Editor", redirect_uris: [redirectUrl] },
    clientInformation: () => kept.client,
    saveClientInformation: keep("client"),
    tokens: () => kept.tokens,
    saveTokens: keep("tokens"),
    codeVerifier: () => kept.verifier,
    saveCodeVerifier: keep("verifier"),
    redirectToAuthorization: keep("page"),
  };
  const serverUrl = `${url}/api/v1/mcp`;
  const headers = () => ({ authorization: `Bearer ${kept.tokens?.access_token}`, "content-type": "application/json" });
  const ping = () => fetch(serverUrl, { method: "POST", headers: headers(), body: '{"jsonrpc":"2.0","id":1,"method":"ping"}' });
  const [, named = ""] = /resource_metadata="(.*)"/.exec((await ping()).headers.get("www-authenticate") ?? "") ?? [];
  // The proxy forwards only the prefix.
  const fetchFn = async (target: string | URL, init?: RequestInit) =>
    String(target).startsWith(url) ? fetch(target, init) : new Response(null, { status: 404 });
  const options = { serverUrl, resourceMetadataUrl: new URL(named), fetchFn };
  expect([await auth(provider, { serverUrl }), await auth(provider, options)]).toEqual(["REDIRECT", "REDIRECT"]);
  const { body } = await bob.auth("applications/allow", { query: kept.page.search, tenantId: "main", scopes: [] });
  const { code: authorizationCode = "", iss = "" } = Object.fromEntries(new URL(body.url).searchParams);
  expect([await auth(provider, { ...options, authorizationCode, iss }), await auth(provider, options)]).toEqual([
    "AUTHORIZED",
    "AUTHORIZED",
  ]);
  expect((await ping()).status).toBe(200);
  for (const path of ["api/v1/sessions", "auth/sessions"]) expect((await fetch(`${url}/${path}`, { headers: headers() })).status).toBe(401);
  const { sub, sid } = decodeJwt(kept.tokens.access_token);
  await expect.poll(async () => (await ada.audit()).at(-1)?.data).toMatchObject({ method: "application", signInId: sid });

  const holdings = await fetch(`${url}/api/v1/members/${sub}/holdings`, { headers: { authorization: `Bearer ${await ada.token()}` } });
  expect(await holdings.json()).toMatchObject({ items: [{ kind: "application", id: sid, name: "Editor", outcome: "deleted" }] });
  await fetch(`${url}/api/v1/members/${sub}`, { method: "DELETE", headers: { authorization: `Bearer ${await ada.token()}` } });
  expect((await ping()).ok).toBe(false);
  await expect.poll(async () => (await bob.auth("applications")).body).toEqual({ applications: [] });
  await bob.auth("invitation", { token: await ada.invite("bob@example.com") });
  expect([(await bob.auth("accept", {})).status, (await ping()).status]).toEqual([200, 401]);
});
