import { once } from "node:events";
import { readFile, stat } from "node:fs/promises";
import { type IncomingHttpHeaders, type IncomingMessage, request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { asAnotherUser, hideUser } from "../../../scripts/test/another-user.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { OriginPolicy } from "./origin-policy.ts";
import { ownerKey } from "./owner-gate.ts";
import { ReverseProxies } from "./reverse-proxies.ts";

const LISTED = "https://app.example";
const FOREIGN = "https://news.example";

function errorFor(headers: IncomingHttpHeaders, devMode = true): string | null {
  const proxies = new ReverseProxies({ trustedProxies: [], publicUrl: "https://tunnel.example/gateway" });
  const policy = new OriginPolicy({ devMode, allowedOrigins: [LISTED], proxies, logger: { warn: () => undefined } });
  return policy.devModeError({ headers: { host: "127.0.0.1:8080", ...headers } } as IncomingMessage)?.message ?? null;
}

test.each<IncomingHttpHeaders>([
  {},
  ...["http://localhost:5173", "https://localhost", "http://127.0.0.1:3000", "http://[::1]:1", "capacitor://localhost"].map((origin) => ({
    origin,
  })),
  ...["localhost", "LOCALHOST:1", "10.0.0.7:8080", "[::1]:8080", "tunnel.example", "app.example:8080"].map((host) => ({ host })),
  { origin: LISTED },
  { origin: "https://tunnel.example" },
  { origin: "http://127.0.0.2:8080", host: "127.0.0.2:8080" },
  { origin: "null", "sec-fetch-site": "same-origin" },
  { "sec-fetch-site": "cross-site", "sec-fetch-dest": "document", referer: `${FOREIGN}/` },
  { "sec-fetch-site": "cross-site", "sec-fetch-dest": "image", referer: "http://localhost:5173/" },
  { "sec-fetch-site": "same-site", "sec-fetch-dest": "image" },
])("dev mode accepts %j", (headers) => {
  expect(errorFor(headers)).toBeNull();
});

test.each<IncomingHttpHeaders>([
  ...[FOREIGN, "null", "", "http://app.example", "https://app.example:8443", "http://10.0.0.7:8080"].map((origin) => ({ origin })),
  ...["localhost.news.example", "127.0.0.1.news.example", "localhost@news.example", "notlocalhost"].map((host) => ({
    origin: `http://${host}`,
  })),
  ...["news.example:8080", "localhost.news.example", "127.0.0.1.news.example", "a.app.example", "[news]", ""].map((host) => ({ host })),
  { origin: "http://3000-preview.localhost:8080" },
  { origin: "http://3000-preview.localhost:8080", host: "3000-preview.localhost:8080", "sec-fetch-site": "same-origin" },
  { origin: "http://news.example:8080", host: "news.example:8080", "sec-fetch-site": "same-origin" },
  { origin: "null", "sec-fetch-site": "cross-site", "sec-fetch-dest": "document" },
  { origin: FOREIGN, "sec-fetch-site": "cross-site", "sec-fetch-dest": "document" },
  { "sec-fetch-site": "cross-site", "sec-fetch-dest": "script" },
  { "sec-fetch-site": "cross-site", "sec-fetch-dest": "iframe", referer: `${FOREIGN}/` },
  { host: "tunnel.example", "sec-fetch-site": "same-site", "sec-fetch-dest": "image", referer: "https://other.tunnel.example/" },
])("dev mode rejects %j and names the setting, unlike production", (headers) => {
  expect(errorFor(headers)).toContain("ALLOWED_ORIGINS");
  expect(errorFor(headers, false)).toBeNull();
});

const UPGRADE = { connection: "Upgrade", upgrade: "websocket", "sec-websocket-version": "13", "sec-websocket-key": `${"A".repeat(22)}==` };
const SURFACES: readonly (readonly [method: string, path: string, headers?: Record<string, string>])[] = [
  ...["/", "/docs", "/docs/protocol.json", "/health", "/ready", "/metrics", "/api/v1/sessions", "/answer/x"].map(
    (path) => ["GET", path] as const,
  ),
  ["POST", "/api/v1/sessions", { "content-type": "text/plain" }],
  ["POST", "/api/v1/sessions", { expect: "wonders" }],
  ["OPTIONS", "/api/v1/sessions", { "access-control-request-method": "POST" }],
  ["POST", "/api/v1/uploads", { "tus-resumable": "1.0.0", "upload-length": "1" }],
  ["POST", "/hooks/slack/dev"],
  ["POST", "/acp"],
  ["GET", "/socket.io/?EIO=4&transport=polling"],
  ["GET", "/socket.io/?EIO=4&transport=websocket", UPGRADE],
  ["GET", "/ws", UPGRADE],
  ["GET", "/acp", UPGRADE],
];

test("in dev mode every surface rejects another site, and the log reports each site once", async () => {
  const lines: string[] = [];
  const { url } = await startTestGateway({ logLevel: "warn", logTo: (line) => lines.push(line) });
  for (const site of [{ origin: FOREIGN }, { host: "news.example" }]) {
    for (const [method, path, headers] of SURFACES) {
      const sent = request(`${url}${path}`, { method, headers: { ...headers, ...site }, agent: false }).end();
      const [response] = (await Promise.race([once(sent, "response"), once(sent, "upgrade")])) as [IncomingMessage];
      expect(response.statusCode, `${method} ${path}`).toBe(403);
      expect(response.headers["access-control-allow-origin"]).toBeUndefined();
      expect(JSON.parse(await text(response))).toMatchObject({ code: "FORBIDDEN", detail: expect.stringContaining("ALLOWED_ORIGINS") });
    }
  }
  expect(lines.filter((line) => line.includes("another site"))).toHaveLength(2);
});

testWith("Linux")("with OWNER_ONLY every surface rejects pages on other ports, and serves the user's programs", async () => {
  const gateway = await startTestGateway({ env: { OWNER_ONLY: "true", ALLOWED_ORIGINS: "http://localhost:3000" } });
  for (const page of [{ origin: "http://127.0.0.1:5173" }, { "sec-fetch-site": "same-site", "sec-fetch-dest": "iframe" }]) {
    for (const [method, path, headers] of SURFACES)
      expect(await statusOf(`${gateway.url}${path}`, method, { ...headers, ...page }), path).toBe(403);
  }
  for (const origin of [gateway.url, "http://localhost:3000"])
    expect(await statusOf(`${gateway.url}/api/v1/sessions`, "GET", { origin })).toBe(200);
  await (await gateway.connect()).createSession();
});

async function statusOf(url: string, method = "GET", headers: Record<string, string> = {}): Promise<number | undefined> {
  const sent = request(url, { method, headers, agent: false }).end();
  const [response] = (await Promise.race([once(sent, "response"), once(sent, "upgrade")])) as [IncomingMessage];
  response.socket.destroy();
  return response.statusCode;
}

testWith("Linux")("in dev mode every surface but the probes rejects another user, who cannot enter the data folder", async () => {
  const dataDir = join(await temporaryFolder(), "data");
  const gateway = await startTestGateway({ dataDir });
  expect((await stat(dataDir)).mode & 0o777).toBe(0o700);
  expect(await statusOf(`${gateway.url}/api/v1/sessions`, "GET", { origin: "http://localhost:5173" })).toBe(200);
  const authorization = `Bearer ${await ownerKey(new Layout(dataDir))}`;
  const url = await asAnotherUser(gateway.url);
  for (const [method, path, headers] of SURFACES) {
    const status = await statusOf(`${url}${path}`, method, { ...headers, authorization });
    expect(status === 403, `${method} ${path}`).toBe(method !== "OPTIONS" && !["/health", "/ready", "/metrics"].includes(path));
  }
});

testWith("Linux")("OWNER_ONLY=false admits another user", async () => {
  const { url } = await startTestGateway({ env: { OWNER_ONLY: "false" } });
  expect(await statusOf(`${await asAnotherUser(url)}/api/v1/sessions`)).toBe(200);
});

test("in dev mode the error leads an unknown user to a key that works as a bearer token", async () => {
  const dataDir = await temporaryFolder();
  const { url } = await startTestGateway({ dataDir });
  hideUser(url);
  const denied = await fetch(`${url}/api/v1/sessions`, { headers: { origin: "http://localhost:5173", authorization: "Bearer wrong" } });
  expect(await denied.json()).toMatchObject({ code: "FORBIDDEN", detail: expect.stringContaining("owner-key") });
  expect(denied.headers.get("access-control-allow-origin")).toBe("http://localhost:5173");
  const key = (await readFile(join(dataDir, "owner-key"), "utf8")).trim();
  expect(await statusOf(`${url}/api/v1/sessions`, "GET", { authorization: `Bearer ${key}` })).toBe(200);
  for (const path of ["/ws", "/acp", "/socket.io/?EIO=4&transport=websocket"]) {
    expect(await statusOf(`${url}${path}`, "GET", UPGRADE), path).toBe(403);
    expect(await statusOf(`${url}${path}`, "GET", { ...UPGRADE, authorization: `Bearer ${key}` }), path).toBe(101);
  }
  expect(await statusOf(`${url}/ws`, "GET", { ...UPGRADE, "sec-websocket-protocol": `bearer.${key}` })).toBe(101);
});
