import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { type IncomingMessage, request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

export const NODE_MODULES = fileURLToPath(new URL("../../../../node_modules", import.meta.url));

type Gateway = Pick<TestGateway, "url" | "request">;
type Headers = Readonly<Record<string, string>>;

/** A preview as a browser uses it. Its requests go to the gateway's own address, with the preview's name as `Host`. */
export class TestPreview {
  readonly link: URL;
  cookie = "";
  readonly #gateway: Gateway;

  private constructor(gateway: Gateway, link: string) {
    this.#gateway = gateway;
    this.link = new URL(link);
  }

  static async create(gateway: Gateway, sessionId: string, body: object, token?: string): Promise<TestPreview> {
    const response = await gateway.request("POST", `/api/v1/sessions/${sessionId}/previews`, { body, ...(token && { token }) });
    const answer = (await response.json()) as { url: string };
    expect(response.status, JSON.stringify(answer)).toBe(201);
    return new TestPreview(gateway, answer.url);
  }

  /** Creates a link and follows it. */
  static async open(...args: Parameters<typeof TestPreview.create>): Promise<TestPreview> {
    const preview = await TestPreview.create(...args);
    expect((await preview.follow()).status).toBe(303);
    return preview;
  }

  /** Returns the same link and cookie at another gateway of a cluster. */
  at(gateway: Gateway): TestPreview {
    return Object.assign(new TestPreview(gateway, this.link.href), { cookie: this.cookie });
  }

  async follow() {
    const answer = await this.get(this.link.pathname);
    this.cookie = answer.headers["set-cookie"]?.[0]?.split(";")[0] ?? this.cookie;
    return answer;
  }

  /** Resolves with the response when its headers have arrived. A request with a body is a POST. */
  async begin(path: string, headers: Headers = {}, body?: string): Promise<IncomingMessage> {
    const options = { path, method: body === undefined ? "GET" : "POST", headers: this.#headers(headers), agent: false };
    const [response] = await once(request(this.#gateway.url, options).end(body), "response");
    return response;
  }

  async get(...args: Parameters<TestPreview["begin"]>) {
    const response = await this.begin(...args);
    return { status: response.statusCode, headers: response.headers, body: await text(response) };
  }

  /** Opens a WebSocket. Rejects with the status if the gateway does. */
  async connect(path: string, headers: Headers = {}, protocols: string[] = []) {
    const options = { headers: this.#headers({ origin: this.link.origin, ...headers }) };
    const socket = new WebSocket(`${this.#gateway.url.replace("http", "ws")}${path}`, protocols, options);
    const messages: string[] = [];
    const closed = new Promise((resolve) => socket.once("close", resolve));
    onTestFinished(() => socket.terminate());
    socket.on("message", (data) => messages.push(String(data)));
    await once(socket, "open");
    return { messages, closed };
  }

  #headers(headers: Headers): Headers {
    return { host: this.link.host, cookie: this.cookie, ...headers };
  }
}

/** Runs Vite in a terminal of a session in development mode, and changes a module. Returns the open preview. */
export async function expectHotReload(gateway: TestGateway, sessionId: string, port: number) {
  const client = await gateway.connect();
  await client.join(sessionId);
  const workspace = gateway.workspaceOf(sessionId);
  const writeModule = (word: string) => writeFile(join(workspace, "main.js"), `document.title = "${word}"; import.meta.hot.accept();`);
  await mkdir(workspace, { recursive: true });
  await writeFile(join(workspace, "index.html"), '<script type="module" src="/main.js"></script>');
  await writeModule("first");
  const command = `${process.execPath} ${NODE_MODULES}/vite/bin/vite.js --port ${port}`;
  await gateway.request("POST", `/api/v1/sessions/${sessionId}/processes`, { body: { command } });
  const { ports } = await client.next("ports.updated");
  expect(ports).toHaveLength(1);
  expect(await (await gateway.request("GET", `/api/v1/sessions/${sessionId}/processes`)).json()).toMatchObject({ ports });

  const preview = await TestPreview.open(gateway, sessionId, { port: ports[0] });
  expect((await preview.get("/")).body).toContain("/@vite/client");
  expect((await preview.get("/main.js")).body).toContain("first");
  const [, token] = /wsToken = "([^"]+)"/.exec((await preview.get("/@vite/client")).body) ?? [];
  const socket = await preview.connect(`/?token=${token}`, {}, ["vite-hmr"]);
  await writeModule("second");
  await expect.poll(() => socket.messages.join()).toContain('"js-update"');
  expect((await preview.get("/main.js?t=1")).body).toContain("second");
  return { client, preview, socket };
}
