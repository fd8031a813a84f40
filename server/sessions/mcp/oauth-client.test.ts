import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { McpOAuthConfig } from "../../../generated/gateway/types.ts";
import { OAuthClient } from "./oauth-client.ts";

const TOKENS = { access: "access", refresh: "refresh", renewAt: null };

/** Starts an MCP server that names the issuers `/first` and `/second`, which have only the metadata of OpenID Connect. */
async function stage(announced: object = {}) {
  const posts: string[] = [];
  const server = createServer(({ method, url: path = "" }, response) => {
    const json = (body: object) => response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(body));
    const [, name] = /^\/(\w+)\/\.well-known\/openid-configuration$/.exec(path) ?? [];
    if (method === "POST" && path !== "/mcp") return json({ count: posts.push(path) });
    if (path.includes("protected-resource")) return json({ resource: url, authorization_servers: [`${origin}/first`, `${origin}/second`] });
    if (name === undefined) return response.writeHead(404).end();
    const issuer = `${origin}/${name}`;
    return json({
      issuer,
      jwks_uri: `${issuer}/keys`,
      ...Object.fromEntries(["authorization", "token", "registration", "revocation"].map((one) => [`${one}_endpoint`, `${issuer}/${one}`])),
      response_types_supported: ["code"],
      subject_types_supported: ["public"],
      id_token_signing_alg_values_supported: ["RS256"],
      code_challenge_methods_supported: ["S256"],
      ...announced,
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const url = `${origin}/mcp`;
  return { origin, posts, clientWith: (oauth: McpOAuthConfig) => new OAuthClient({ url, oauth }, ["127.0.0.1"], Date.now) };
}

test.each([[undefined], [[]], [["plain"]]])("no client registers at an issuer whose methods of PKCE are %j", async (methods) => {
  const { origin, posts, clientWith } = await stage({ code_challenge_methods_supported: methods });
  await expect(clientWith({}).begin(origin)).rejects.toThrow("does not announce PKCE");
  expect(posts).toEqual([]);
});

test("an entered client uses PKCE at an issuer that lists no methods, and is rejected by one that lists only others", async () => {
  const [silent, plain] = [
    await stage({ code_challenge_methods_supported: undefined }),
    await stage({ code_challenge_methods_supported: ["plain"] }),
  ];
  expect(JSON.stringify(await silent.clientWith({ clientId: "entered" }).begin(silent.origin))).toContain("code_challenge_method=S256");
  await expect(plain.clientWith({ clientId: "entered" }).begin(plain.origin)).rejects.toThrow("does not announce PKCE");
});

test("the stored issuer is chosen among several, and no request with credentials goes to another", async () => {
  const { origin, posts, clientWith } = await stage();
  const pinnedTo = (name: string) => clientWith({ clientId: "entered", clientSecret: "secret", issuer: `${origin}/${name}` });
  const { pending } = await pinnedTo("second").begin(origin);
  const { registration, state } = pending;
  const other = pinnedTo("third");
  await expect(clientWith({ issuer: `${origin}/third` }).begin(origin)).rejects.toThrow("instead of");
  await expect(other.exchange(pending, { code: "code", state })).rejects.toThrow("instead of");
  await expect(other.refresh(registration, TOKENS.refresh)).rejects.toThrow("instead of");
  await expect(other.revoke(registration, TOKENS)).rejects.toThrow("instead of");
  await pinnedTo("second").revoke(registration, TOKENS);
  expect(posts).toEqual(["/second/revocation"]);
});
