import { request } from "node:http";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

const BROWSER = { accept: "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8" };
const PAGES = [
  "/",
  "/s/11111111-1111-4111-8111-111111111111",
  "/s/x/files/src/a%20b.ts",
  "/settings",
  "/settings/members",
  "/automations/new",
  "/operations",
];

/** Returns the addresses that a page loads. */
async function assetsOf(gateway: TestGateway, path: string): Promise<string[]> {
  const response = await gateway.request("GET", path, { headers: BROWSER });
  const page = await response.text();
  return [...page.matchAll(/(?:src|href)="([^"]*assets[^"]*)"/g)].map(([, address = ""]) => new URL(address, response.url).pathname);
}

/** Sends a request without the headers that `fetch` adds, and returns the raw body. */
function raw(url: string, headers: Record<string, string>): Promise<{ encoding: string | undefined; body: Buffer }> {
  return new Promise((resolve, reject) => {
    const sent = request(url, { headers }, async (response) => {
      const chunks: Buffer[] = [];
      for await (const chunk of response) chunks.push(chunk as Buffer);
      resolve({ encoding: response.headers["content-encoding"], body: Buffer.concat(chunks) });
    });
    sent.on("error", reject).end();
  });
}

test("browsers get the console at all of its addresses, and it may load nothing from elsewhere", async () => {
  const gateway = await useGateway();
  for (const path of PAGES) {
    const response = await gateway.request("GET", path, { headers: BROWSER });
    expect([path, response.status, response.headers.get("content-type")]).toEqual([path, 200, "text/html; charset=utf-8"]);
    expect(response.headers.get("cache-control")).toBe("no-cache");
    expect(response.headers.get("content-security-policy")?.replace(/sha256-[^']+/, "sha256")).toBe(
      "default-src 'none'; script-src 'self' 'sha256'; style-src 'self' 'unsafe-inline'; font-src 'self'; img-src 'self' data: blob:; " +
        "connect-src 'self'; frame-src http://*.localhost:*; manifest-src 'self'; " +
        "worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types console",
    );
    const assets = await assetsOf(gateway, path);
    expect(assets.length).toBeGreaterThanOrEqual(4);
    for (const address of assets) {
      const asset = await gateway.request("GET", address);
      expect([address, asset.status]).toEqual([address, 200]);
      expect(asset.headers.get("cache-control")).toBe("public, max-age=31536000, immutable");
    }
  }
});

test("the service worker is at the root, loads nothing, and is never outdated", async () => {
  const gateway = await useGateway();
  const { status, headers } = await gateway.request("GET", "/service-worker.js");
  expect([status, headers.get("content-type")]).toEqual([200, "text/javascript; charset=utf-8"]);
  expect([headers.get("content-security-policy"), headers.get("cache-control")]).toEqual([
    "default-src 'none'; connect-src 'self'",
    "no-cache",
  ]);
});

test("programs get a description of the gateway, as JSON if they ask for it", async () => {
  const gateway = await useGateway();
  const json = await gateway.request("GET", "/", { headers: { accept: "application/json" } });
  expect(await json.json()).toMatchObject({
    name: "Diminuendo",
    links: { Reference: `${gateway.url}/docs`, Health: `${gateway.url}/ready` },
  });
  const page = await gateway.request("GET", "/");
  expect(await page.text()).toContain(`diminuendo chat --url ${gateway.url}`);
});

test("assets are compressed as the browser asks, and the same in every encoding", async () => {
  const gateway = await useGateway();
  const [address = ""] = (await assetsOf(gateway, "/")).filter((path) => path.endsWith(".js"));
  const plain = await raw(gateway.url + address, {});
  const gzip = await raw(gateway.url + address, { "accept-encoding": "gzip, br;q=0" });
  const brotli = await raw(gateway.url + address, { "accept-encoding": "gzip, deflate, br, zstd" });
  expect([plain.encoding, gzip.encoding, brotli.encoding]).toEqual([undefined, "gzip", "br"]);
  expect(gunzipSync(gzip.body).equals(plain.body)).toBe(true);
  expect(brotliDecompressSync(brotli.body).equals(plain.body)).toBe(true);
});

test("there is no asset of another version, and none outside of the folder", async () => {
  const gateway = await useGateway();
  const [address = ""] = await assetsOf(gateway, "/");
  const paths = [
    address.replace(/assets\/\w+/, "assets/0123456789abcdef"),
    `${address}/more`,
    "/assets/",
    `${address}/..%2f..%2findex.html`,
  ];
  for (const path of paths) expect([path, (await gateway.request("GET", path)).status]).toEqual([path, 404]);
});
