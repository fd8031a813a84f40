import { expect, test } from "vitest";
import { MCP_SCOPES } from "../../../../generated/gateway/mcp-tools.ts";
import { answerUrl, readAuthorization } from "./authorization-request.ts";
import { registerClient } from "./clients.ts";

const RESOURCE = "https://gateway.example/api/v1/mcp";
const BACK = "https://app.example/back?a=1";
const { id } = registerClient({ client_name: "An\u202e\nEditor", redirect_uris: [BACK, "http://localhost/back", "editor://back"] });
const VALID = { response_type: "code", client_id: id, redirect_uri: BACK, code_challenge: "c".repeat(43), code_challenge_method: "S256" };

const read = (fields: Record<string, string>, document = new Response()) =>
  readAuthorization(String(new URLSearchParams({ ...VALID, ...fields })), RESOURCE, async () => document);

test("a request gets the scopes that exist, any port on loopback, and its state back", async () => {
  const request = await read({ state: "a&b", resource: `${RESOURCE}/`, scope: "openid offline_access" });
  expect(request).toMatchObject({ name: "An Editor", scopes: MCP_SCOPES });
  expect(answerUrl(request, { code: "1" })).toBe(`${BACK}&code=1&state=a%26b`);
  expect((await read({ scope: "session:write tenant:admin" })).scopes).toEqual(["session:read", "session:write"]);
  for (const uri of ["http://localhost:4711/back", "editor://back"]) expect((await read({ redirect_uri: uri })).redirectUri).toBe(uri);
});

test.each([
  ["response_type", "token", "unsupported_response_type"],
  ["code_challenge_method", "plain", "invalid_request"],
  ["code_challenge", "", "invalid_request"],
  ["client_id", "unknown", "invalid_client"],
  ["resource", "https://other.example/api/v1/mcp", "invalid_target"],
  ["scope", "tenant:admin", "invalid_scope"],
  ["redirect_uri", "https://app.example:444/back?a=1", "invalid_request"],
  ["redirect_uri", "http://localhost:1@other.example/back", "invalid_request"],
  ["redirect_uri", "http://localhost:1/other", "invalid_request"],
])("the %s %j fails with %s", async (name, value, error) => {
  await expect(read({ [name]: value })).rejects.toMatchObject({ body: { error } });
});

test.each(["JavaScript:void(0)", "data:,a", "http://app.example/", "https://app.example/#a", "https://a@app.example/", "/back"])(
  "no client has the redirect URI %s, even with an ID that it has written itself",
  async (uri) => {
    const described = { redirect_uris: [uri] };
    expect(() => registerClient(described)).toThrow();
    const written = `000000000000.${Buffer.from(JSON.stringify(described)).toString("base64url")}`;
    await expect(read({ client_id: written, redirect_uri: uri })).rejects.toMatchObject({ body: { error: "invalid_redirect_uri" } });
  },
);

test.each([
  "mailto:a@app.example",
  "MAILTO://app.example",
  "tel:1",
  "sms://1",
  "ssh://app.example",
  "web+app://back",
  "urn:a:b",
  "magnet:?a",
])("%s leads to no application, so it is no redirect URI", (uri) =>
  expect(() => registerClient({ redirect_uris: [uri] })).toThrow(
    expect.objectContaining({ body: expect.objectContaining({ error: "invalid_redirect_uri" }) }),
  ),
);

test("the private schemes of editors are redirect URIs", () => {
  const uris = ["vscode://a.b/back", "cursor://a.b/oauth/callback", "zed:/back", "com.example.app:/back", "com.example.app:back"];
  expect(registerClient({ redirect_uris: uris }).redirectUris).toEqual(uris);
});

test("a registration is limited in size", () => {
  expect(registerClient({ redirect_uris: [BACK + "a".repeat(1300)], client_name: "n".repeat(5000) }).name).toHaveLength(80);
  for (const body of [null, { redirect_uris: [] }, { redirect_uris: [BACK + "a".repeat(1500)] }])
    expect(() => registerClient(body)).toThrow();
});

test("a metadata document counts only at the https URL that it names", async () => {
  const url = "https://app.example/client.json";
  const at = (clientId: string, named = clientId, status = 200) =>
    read({ client_id: clientId }, Response.json({ client_id: named, client_name: "App", redirect_uris: [BACK] }, { status }));
  expect(await at(url)).toMatchObject({ clientId: url, name: "App" });
  const wrong = [at(url, `${url}2`), at(url, url, 302), at("http://app.example/client.json"), at("https://app.example/"), at(`${url}#a`)];
  await Promise.all(wrong.map((reading) => expect(reading).rejects.toMatchObject({ body: { error: "invalid_client" } })));
});
