import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Integration, ProblemDetails } from "../../../generated/gateway/types.ts";
import { modelValidator } from "../../../spec/test/reference-validators.ts";
import { entriesBelow } from "../../core/util/files.ts";
import { GITHUB_TOKEN, MockGithub } from "../../repositories/hosts/github/testing/mock-github.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";

const GITHUB = "/api/v1/integrations/github";
const NETWORKS = { config: { integrationNetworks: ["127.0.0.1"] } };

async function call(gateway: TestGateway, method: string, path: string, options: Parameters<TestGateway["request"]>[2] = {}) {
  const response = await gateway.request(method, path, options);
  const text = await response.text();
  const body = (text === "" ? {} : JSON.parse(text)) as Integration & ProblemDetails & { items: Integration[] };
  return { status: response.status, etag: response.headers.get("etag") ?? "", body, text };
}

test("a service is connected with a token that it accepts, shown without it, and disconnected", async () => {
  const github = await MockGithub.start();
  const lines: string[] = [];
  const gateway = await startTestGateway({ ...NETWORKS, logLevel: "trace", logTo: (line) => lines.push(line) });
  const before = await call(gateway, "GET", GITHUB);
  expect(before).toMatchObject({ status: 200, body: { name: "github", connected: false } });
  const body = { token: GITHUB_TOKEN, url: github.apiUrl };
  const connected = await call(gateway, "PUT", GITHUB, { body, headers: { "if-match": before.etag } });
  expect(connected).toMatchObject({ status: 200, body: { connected: true, account: "acme-agents", url: github.apiUrl } });
  expect(modelValidator("Integration")(connected.body)).toBe(true);
  const { body: page } = await call(gateway, "GET", "/api/v1/integrations");
  expect(page.items).toContainEqual(connected.body);
  expect((await call(gateway, "PUT", GITHUB, { body, headers: { "if-match": before.etag } })).body.code).toBe("VERSION_CONFLICT");

  const { text: audit } = await call(gateway, "GET", "/api/v1/audit");
  expect(audit).toContain("integration.connected");
  const files = await entriesBelow(gateway.dataDir);
  const stored = await Promise.all(
    files.filter((file) => file.isFile()).map((file) => readFile(join(file.parentPath, file.name), "latin1").catch(() => "")),
  );
  for (const text of [connected.text, audit, ...lines, ...stored]) expect(text).not.toContain(GITHUB_TOKEN);

  expect((await call(gateway, "DELETE", GITHUB, { headers: { "if-match": connected.etag } })).status).toBe(204);
  expect((await call(gateway, "GET", GITHUB)).body).toEqual({ name: "github", connected: false });
  expect((await call(gateway, "DELETE", GITHUB)).body.code).toBe("NOT_FOUND");
  const again = await call(gateway, "PUT", GITHUB, { body });
  expect(again.etag).not.toBe(connected.etag);
  github.nextAnswers.push({ status: 401, body: { message: "Bad credentials" } });
  expect((await call(gateway, "GET", "/api/v1/github/repositories")).body.code).toBe("INTEGRATION_REFUSED");
  const failing = await call(gateway, "GET", GITHUB, { headers: { "if-none-match": again.etag } });
  expect(failing).toMatchObject({ status: 200, body: { failure: { message: expect.stringContaining("rejects the token") } } });
});

test("a wrong connection is rejected with the field that is wrong, and changes nothing", async () => {
  const github = await MockGithub.start();
  const gateway = await useGateway(NETWORKS);
  const url = github.apiUrl;
  expect((await call(gateway, "PUT", GITHUB, { body: { token: GITHUB_TOKEN, url } })).status).toBe(200);
  const { body: before } = await call(gateway, "GET", GITHUB);
  for (const [body, path] of [
    [{ token: "wrong", url }, "/body/token"],
    [{ token: GITHUB_TOKEN, url: `${github.url}/nothing` }, "/body/url"],
    // The stored token must not be sent to another address.
    [{ url: `${url}/` }, "/body/token"],
    [{}, "/body/token"],
  ] as const) {
    const answer = await call(gateway, "PUT", GITHUB, { body });
    expect([answer.body.code, answer.body.details?.[0]?.path], JSON.stringify(body)).toEqual(["INVALID_MESSAGE", path]);
  }
  expect((await call(gateway, "PUT", "/api/v1/integrations/nothing", { body: { token: "a" } })).body.code).toBe("NOT_FOUND");
  expect((await call(gateway, "GET", GITHUB)).body).toEqual(before);
  // Without a token, the stored one is checked again.
  expect((await call(gateway, "PUT", GITHUB, { body: { url } })).status).toBe(200);
});

test("a service in a private network is asked only if the operator permits the network", async () => {
  const github = await MockGithub.start();
  const gateway = await useGateway({ config: { integrationNetworks: [] } });
  const { body } = await call(gateway, "PUT", GITHUB, { body: { token: GITHUB_TOKEN, url: github.apiUrl } });
  expect(body).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: "/body/url" }] });
  expect(body.detail).toContain("INTEGRATION_NETWORKS");
  expect(github.arrived).toEqual([]);
});

test.each([
  ["slack", { token: "xoxb-1", signingSecret: "secret" }],
  ["linear", { token: "lin_api_1" }],
])("a forbidden address of %s is an invalid field, and no reason to retry", async (service, secrets) => {
  const other = await MockGithub.start();
  const gateway = await useGateway({ config: { integrationNetworks: [] } });
  const sent = { ...secrets, url: other.apiUrl, agentType: "echo" };
  const { body } = await call(gateway, "PUT", `/api/v1/integrations/${service}`, { body: sent });
  expect(body).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: "/body/url" }] });
  expect(body.detail).toMatch(/^The address of \w+ is forbidden: .* INTEGRATION_NETWORKS\.$/);
  expect(other.arrived).toEqual([]);
});
