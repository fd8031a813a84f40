import { expect, test } from "vitest";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";

test("the manual is served with its images, and its examples keep their addresses", async () => {
  const gateway = await useGateway({ withTokens: true });
  const text = async (path: string) => (await gateway.request("GET", path)).text();
  const page = await text("/docs/operate/cluster");
  expect(page).toMatch(/<a href="[./]*docs\/operate\/cluster" aria-current="page">Cluster<\/a>/);
  expect(page).toMatch(/<img src="[./]*docs\/images\/console-gateways\.png" alt="The page/);
  expect((await gateway.request("GET", "/docs/images/console-gateways.png")).headers.get("content-type")).toBe("image/png");
  expect(await text("/docs/operate/reverse-proxy")).toContain("proxy_pass http://127.0.0.1:8080");
});

test.each([
  "/docs/manifest.json",
  "/docs/gateway/limits.ts",
  "/docs/reference/index.html",
  "/docs/guides/nothing",
  "/docs/guides/..%2f..%2fREADME.md",
  "/docs/packages/constructor",
  `/docs/guides/${"a".repeat(300)}`,
  "/docs/reference/gateway/nothing",
  "/docs/reference/gateway/types/nothing",
  "/docs/reference/gateway/types/..%2ferrors",
  "/docs/openapi/nothing.json",
  "/docs/openapi/..%2f..%2fpackage.json",
  "/docs/openapi/%2e%2e/manifest.json",
  "/docs/json-schema/concordance/..%2fAck.json",
  "/docs//protocol.json",
  "/docs/protocol.json%00",
  "/docs/protocol.json%0a",
  "/docs/reference/gateway/messages%0a",
])("%s is nothing of the documentation", async (path) => {
  const gateway = await useGateway({ withTokens: true });
  const response = await gateway.request("GET", path);
  expect(response.status).toBe(404);
  expect(await response.json()).toMatchObject({ code: "NOT_FOUND" });
});
