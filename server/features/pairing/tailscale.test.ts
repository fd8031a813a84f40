import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { serveByTailscale } from "./tailscale.ts";
import { stubPrograms } from "./testing/test-tunnel.ts";

const status = { BackendState: "Running", CertDomains: ["laptop.example"] };

test("a new route takes an unused port, and keeps the other routes", async () => {
  const Web = { "laptop.example:443": { Handlers: { "/blog": { Proxy: "http://127.0.0.1:3000" } } } };
  const bin = await stubPrograms({ status, serve: { TCP: { 443: { HTTPS: true } }, Web, Foreground: { a: { TCP: { 8443: {} } } } } });
  expect(await serveByTailscale(20001, 20001, true)).toBe("https://laptop.example:8444");
  const { serve } = JSON.parse(await readFile(join(bin, "state.json"), "utf8"));
  expect(serve.Web).toEqual({ ...Web, "laptop.example:8444": { Handlers: { "/": { Proxy: "http://127.0.0.1:20001" } } } });
});

test.each([
  ["tailscale up", { status: { BackendState: "NeedsLogin" } }, true],
  ["Enable HTTPS", { status: { ...status, CertDomains: null } }, true],
  ["Access denied", { status, serve: {}, isDenied: true }, true],
  ["no port", { status, serve: {} }, false],
])("a failure says: %s", async (reason, state, mayAdd) => {
  await stubPrograms(state);
  await expect(serveByTailscale(20001, 20002, mayAdd)).rejects.toThrow(reason);
});
