import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { WebSocketServer } from "ws";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { PreviewGrants } from "../../sessions/previews/preview-grants.ts";
import { PreviewHosts } from "../../sessions/previews/preview-hosts.ts";
import { LINK_PATH } from "../../sessions/previews/previews-operations.ts";
import { TestPreview } from "../../sessions/previews/testing/test-preview.ts";
import { PreviewServer } from "./preview-server.ts";

const ORIGIN = "https://a.previews.example";
/** Ports of the session on which nothing listens, and to which connecting fails. */
const [UNUSED, BROKEN] = [1, 2];

async function listening(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

/** Serves the previews of a session with one server, in which each file has its path as its content. */
async function served() {
  const inner = createServer(async (request, response) => {
    if (request.url === "/drop") request.socket.destroy();
    else if (request.url?.startsWith("/to/")) response.writeHead(307, { location: request.url.slice(4) }).end("moved");
    else if (request.url === "/stream") response.flushHeaders();
    else
      response
        .writeHead(201, { "x-sendfile": "a" })
        .end(`${request.method} ${request.url} ${request.headers.cookie} ${await text(request)}`);
  });
  new WebSocketServer({ server: inner, path: "/socket" }).on("connection", (socket, { headers }) =>
    socket.send(`${headers.host} ${headers.cookie}`),
  );
  const innerPort = await listening(inner);
  const target = {
    ports: async () => [3000, 4000],
    async connect(port: number) {
      if (port === BROKEN) throw new Error("An inner detail");
      return port === UNUSED ? null : connect(innerPort, "127.0.0.1");
    },
    openFile: async (path: string) => ({ size: path.length, bytes: [Buffer.from(path)] }),
  };
  const requests: AbortSignal[] = [];
  const admit = async (_grant: unknown, closed: AbortSignal) => {
    requests.push(closed);
    return target;
  };
  const warnings: string[] = [];
  const hosts = new PreviewHosts({
    devMode: false,
    previewDomain: "previews.example",
    allowedOrigins: [],
    keys: { current: async () => ({ id: "a", value: "key" }) },
  });
  const grants = new PreviewGrants({ hold: () => undefined, release: () => undefined }, Date.now);
  const logger = stub({ warn: (_fields: object, message: string) => warnings.push(message) });
  const previews = new PreviewServer({ hosts, grants, targets: stub({ admit }), logger });
  const server = createServer((request, response) => previews.request(request, response) || response.end("gateway"));
  server.on("upgrade", (request, socket, head) => previews.upgrade(request, socket, head) || socket.end("HTTP/1.1 418 Gateway\r\n\r\n"));
  const url = `http://127.0.0.1:${await listening(server)}`;
  const link = (port: number | null) => {
    const { secret } = grants.add({
      membership: memberWithout(),
      sessionId: "s",
      port,
      origin: ORIGIN,
      page: "/a b",
      ancestors: ["'self'"],
    });
    return TestPreview.create({ url, request: async () => Response.json({ url: ORIGIN + LINK_PATH + secret }, { status: 201 }) }, "s", {});
  };
  const open = async (port: number | null) => {
    const preview = await link(port);
    await preview.follow();
    return preview;
  };
  return { inner, grants, requests, warnings, link, open };
}

test("only a GET uses a link, any valid cookie opens the preview, and other hosts are left to the gateway", async () => {
  const preview = await (await served()).link(3000);
  expect((await preview.get(preview.link.pathname, {}, "")).status).toBe(401);
  expect(await preview.follow()).toMatchObject({ status: 303, headers: { location: `${ORIGIN}/a%20b`, "cache-control": "no-store" } });
  const { status, headers, body } = await preview.get("/a?b", { cookie: `__Host-preview=old; c=1; ${preview.cookie}` }, "sent");
  expect([status, body, headers["x-sendfile"], headers["cache-control"]]).toEqual([201, "POST /a?b c=1 sent", undefined, "private"]);
  expect((await preview.get(`${ORIGIN}/a`)).status).toBe(400);
  expect((await preview.get("/", { host: "gateway.example" })).body).toBe("gateway");
  await expect(preview.connect("/socket", { host: "gateway.example" })).rejects.toThrow("418");
});

test("a redirect to a port of the session leads to its preview, and only a navigation gets a link", async () => {
  const preview = await (await served()).open(3000);
  const redirect = async (url: string, mode = "navigate", body?: string) => {
    const answer = await preview.get(`/to/${url}`, { "sec-fetch-mode": mode }, body);
    expect(answer.body).toBe("moved");
    return answer.headers.location ?? "";
  };
  for (const host of ["localhost", "127.0.0.1", "[::1]"]) expect(await redirect(`http://${host}:3000/a?b`)).toBe(`${ORIGIN}/a?b`);
  for (const url of ["http://localhost:30001/a", "http://localhost:3000.example.com/", "/login?next=http://localhost:3000/"])
    expect(await redirect(url)).toBe(url);
  const link = new URL(await redirect("http://localhost:4000/cart?a"));
  const { headers } = await preview.get(link.pathname, { host: link.host });
  expect([link.origin === ORIGIN, headers.location]).toEqual([false, `${link.origin}/cart?a`]);
  const cookie = headers["set-cookie"]?.[0]?.split(";")[0] ?? "";
  expect((await preview.get("/cart", { host: link.host, cookie })).status).toBe(201);
  expect(await redirect("http://localhost:4000/a", "cors")).toBe(`${link.origin}/a`);
  expect(await redirect("http://localhost:4000/a", "navigate", "sent")).toBe(`${link.origin}/a`);
});

test("a page waits for a server that does not answer, and shows no inner error", async () => {
  const { open, warnings } = await served();
  const preview = await open(3000);
  for (const answer of [await preview.get("/drop"), await (await open(UNUSED)).get("/")]) {
    expect(answer).toMatchObject({ status: 502, headers: { refresh: "2" } });
  }
  await expect(preview.connect("/other")).rejects.toThrow("502");
  expect(await (await open(BROKEN)).get("/")).toMatchObject({ status: 502, body: expect.not.stringContaining("inner detail") });
  expect((await (await open(null)).get("/%")).status).toBe(400);
  expect(warnings).toHaveLength(1);
});

test("a request ends at the server when the browser leaves, and WebSockets and streams end with their grant", async () => {
  const { inner, grants, requests, open } = await served();
  const preview = await open(3000);
  const [[{ socket }], left] = await Promise.all([once(inner, "request"), preview.begin("/stream")]);
  expect(requests[0]?.aborted).toBe(false);
  left.destroy();
  await once(socket, "close");
  expect(requests[0]?.aborted).toBe(true);

  const { messages, closed } = await preview.connect("/socket");
  await expect.poll(() => messages).toEqual(["localhost:3000 undefined"]);
  const ended = once(await preview.begin("/stream"), "error");
  grants.endAll();
  await Promise.all([closed, ended]);
});

test("files are only read, with the type of their extension, and are neither sniffed nor cached", async () => {
  const preview = await (await served()).open(null);
  expect(await preview.get("/my%20site/?a=/b")).toMatchObject({
    status: 200,
    body: "my site/index.html",
    headers: {
      "content-type": "text/html; charset=utf-8",
      "content-length": "18",
      "cache-control": "private, no-store",
      "content-security-policy": "frame-ancestors 'self'",
      "x-content-type-options": "nosniff",
    },
  });
  const types = {
    "/a.SVG": "image/svg+xml",
    "/a.mjs": "text/javascript; charset=utf-8",
    "/a.wav": "audio/wav",
    "/html": "application/octet-stream",
  };
  for (const [path, type] of Object.entries(types)) expect((await preview.get(path)).headers["content-type"]).toBe(type);
  expect(await preview.get("/a", {}, "")).toMatchObject({ status: 405, headers: { allow: "GET, HEAD" } });
  await expect(preview.connect("/a")).rejects.toThrow("404");
});
