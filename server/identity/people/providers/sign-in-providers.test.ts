import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { outcomeOf, stub } from "../../../core/request/testing/access-checks.ts";
import { callOf, openPeople } from "../testing/test-people.ts";
import { checkProvider } from "./provider-check.ts";

async function startProvider() {
  const state = { metadata: {}, status: 200, token: { status: 400, error: "invalid_grant" }, sent: [] as unknown[] };
  const server = createServer(async (request, response) => {
    if (request.method === "POST") {
      const form = new URLSearchParams(await text(request));
      state.sent = [request.headers.authorization, form.get("client_id"), form.get("client_secret")];
      response.writeHead(state.token.status).end(JSON.stringify(state.token));
      return;
    }
    const endpoints = { authorization_endpoint: `${issuer}/a`, token_endpoint: `${issuer}/t`, jwks_uri: `${issuer}/k` };
    response.writeHead(state.status).end(JSON.stringify({ issuer, ...endpoints, ...state.metadata }));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  const issuer: string = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { issuer, state };
}

test("a provider must name itself, have HTTP endpoints, and accept the client in a way that it supports", async () => {
  const { issuer, state } = await startProvider();
  const check = () => checkProvider({ issuer, clientId: "a:b", clientSecret: "c d", redirectUrl: issuer }, ["127.0.0.1"]);
  const endpoints = { authorization: `${issuer}/a`, token: `${issuer}/t`, keys: `${issuer}/k`, userInfo: null };
  expect(await check()).toEqual({ ...endpoints, authentication: "client_secret_basic" });
  expect(state.sent).toEqual([`Basic ${btoa("a%3Ab:c+d")}`, null, null]);
  state.metadata = { token_endpoint_auth_methods_supported: ["client_secret_post"] };
  expect([(await check()).authentication, state.sent]).toEqual(["client_secret_post", [undefined, "a:b", "c d"]]);
  for (const [change, reason] of [
    [{ token: { status: 401, error: "" } }, "rejects the client"],
    [{ token: { status: 400, error: "invalid_client" } }, "rejects the client"],
    [{ token: { status: 400, error: "unauthorized_client" } }, "rejects the client"],
    [{ metadata: { authorization_endpoint: "javascript:0" } }, "no valid authorization_endpoint"],
    [{ metadata: { token_endpoint_auth_methods_supported: ["none"] } }, "does not accept a client secret"],
    [{ metadata: { issuer: `${issuer}/` } }, "It calls itself"],
    [{ status: 404 }, "has the status 404"],
  ] as const) {
    Object.assign(state, change);
    expect(await outcomeOf(check)).toContain(reason);
  }
});

test("a secret is kept only for the same client, and a provider admits people only to its own active tenant", async () => {
  const { people, gate, add, roles } = await openPeople(true);
  const { issuer } = await startProvider();
  const { companies } = people;
  const write = (name: string, fields: object) =>
    outcomeOf(() => people.operations.signInProviders.write(stub({ name, body: { issuer, clientId: "web", ...fields } }), callOf()));
  await write("a", { clientSecret: "one" });
  await write("b", { clientSecret: "two" });
  for (const fields of [{ clientId: "other" }, { issuer: `${issuer}/other` }]) {
    expect(await write("b", fields)).toMatch(/^INVALID_MESSAGE: The message does not match/);
  }
  expect(await write("b", { role: "viewer" })).toBe("passed");
  await people.operations.directories.write({ name: "a", body: { maxAgeMinutes: 5, groupsClaim: "teams", groupsScope: "all" } }, callOf());
  expect(await companies.all()).toMatchObject({
    providers: [
      { company: "a", clientSecret: "one", maxAgeMs: 300_000, groupsClaim: "teams", scopes: ["all"] },
      { clientSecret: "two", maxAgeMs: LIMITS.singleSignOnAge, groupsClaim: "groups", scopes: [] },
    ],
    offered: ["acme.a", "acme.b"],
  });
  await add("gil", "owner", null, "globex");
  expect(await companies.all()).toMatchObject({ offered: [], unreadable: [] });
  const enter = (userId: string, provider: string) => companies.enter({ userId, email: "", isVerified: true, provider });
  const entered = [await enter("al", "acme.a"), await enter("bob", "acme.b"), await enter("cy", "acme.c"), await enter("di", "globex.b")];
  expect(entered).toEqual(["acme", "acme", null, null]);
  gate.set("acme", "suspended");
  expect([await enter("eve", "acme.b"), await companies.all()]).toEqual([null, { providers: [], unreadable: ["acme"], offered: [] }]);
  expect(await roles()).toEqual({ ada: "owner", bob: "viewer" });
  gate.set("acme", "active");
  await people.operations.signInProviders.delete({ name: "b" }, callOf());
  expect(await companies.of("acme")).toMatchObject([{ name: "a" }]);
});
