import { createServer, type RequestListener, request } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { Config } from "../../core/config/environment.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

const PREFIX = "/gateway";

/** Ways in which a proxy serves the gateway below a path, with the matching configuration. */
const WAYS: Record<string, { headers?: Record<string, string>; keepsPath?: boolean; config: (url: string) => Partial<Config> }> = {
  "names the path that it takes off": {
    headers: { "x-forwarded-prefix": PREFIX },
    config: () => ({ trustedProxies: ["127.0.0.1"] }),
  },
  "takes the path of the public URL off": { config: (publicUrl) => ({ publicUrl }) },
  "leaves the path of the public URL on": { keepsPath: true, config: (publicUrl) => ({ publicUrl: `${publicUrl}/` }) },
};

/** A proxy on a free port, and a gateway behind it. */
async function start({ headers = {}, keepsPath = false, config }: (typeof WAYS)[string]) {
  let port = 0;
  const forward: RequestListener = (incoming, response) => {
    const { url = "", method } = incoming;
    if (!url.startsWith(`${PREFIX}/`)) {
      response.writeHead(502).end();
      return;
    }
    const path = keepsPath ? url : url.slice(PREFIX.length);
    const asked = request({ host: "127.0.0.1", port, method, path, headers: { ...incoming.headers, ...headers } }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(response);
    });
    incoming.pipe(asked);
  };
  const proxy = createServer(forward);
  await new Promise<void>((resolve) => proxy.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    proxy.closeAllConnections();
    proxy.close();
  });
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}${PREFIX}`;
  const gateway = await startTestGateway({ config: config(url) });
  port = gateway.app.address.port;
  return { url, gateway };
}

const post = (url: string) =>
  fetch(`${url}/api/v1/sessions`, { method: "POST", headers: { "content-type": "application/json" }, body: '{"agentType":"echo"}' });

test.each(Object.keys(WAYS))("behind a proxy that %s everything leads somewhere", async (way) => {
  const { url } = await start(WAYS[way] as (typeof WAYS)[string]);
  const created = await post(url);
  const location = created.headers.get("location") ?? "";
  expect(location).toMatch(/^\/gateway\/api\/v1\/sessions\/[\da-f-]{36}$/);
  expect((await fetch(new URL(location, created.url))).status).toBe(200);
  const pages = ["/", "/docs", "/docs/", "/docs/reference/gateway/errors", "/docs/reference/gateway/errors/"];
  for (const page of pages) {
    const response = await fetch(url + page);
    const text = await response.text();
    expect([page, response.status]).toEqual([page, 200]);
    const links = [...text.matchAll(/(?:href|src)="([^"#]+)|"?url"?:\s*["']([^"']+)/g)].map(([, link, document]) => link ?? document ?? "");
    const own = new Set(links.filter((link) => !link.startsWith("data:") && !link.includes("127.0.0.1:8080")));
    expect(own.size, page).toBeGreaterThan(0);
    for (const link of [...own].slice(0, 8)) {
      const led = await fetch(new URL(link, response.url));
      await led.arrayBuffer();
      expect([page, link, led.status]).toEqual([page, link, 200]);
    }
  }
  const description = await fetch(`${url}/api/v1/openapi.json`);
  const { servers } = (await description.json()) as { servers: { url: string }[] };
  const server = new URL(`${servers[0]?.url}/ready`, description.url);
  expect(server.href).toBe(`${url}/ready`);
});

test("who is not trusted cannot move the gateway, and without a path Location stays as it is", async () => {
  const { url } = await start({ headers: { "x-forwarded-prefix": "/elsewhere" }, config: () => ({}) });
  expect((await post(url)).headers.get("location")).toMatch(/^\/api\/v1\/sessions\//);
});
