import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { readConfig } from "../../core/config/environment.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { expectHotReload, TestPreview } from "./testing/test-preview.ts";

const MIRROR = `${process.execPath} ${fileURLToPath(new URL("./testing/mirror-server.mjs", import.meta.url))}`;

test("Vite reloads through a preview without a sandbox, which reaches neither the API nor other ports of the machine", async () => {
  const gateway = await startTestGateway();
  const creator = await gateway.connect();
  const [sessionId, otherId] = [await creator.createSession(), await creator.createSession()];
  const { client, preview, socket } = await expectHotReload(gateway, sessionId, 0);
  const { origin } = preview.link;
  expect(origin).toMatch(new RegExp(`^http://[\\da-f]{32}\\.localhost:${gateway.app.address.port}$`));

  expect((await preview.get("/api/v1/sessions")).body).not.toContain(sessionId);
  expect((await gateway.request("GET", "/api/v1/sessions", { headers: { origin } })).status).toBe(403);
  await expect(preview.connect("/ws", { host: new URL(gateway.url).host })).rejects.toThrow("403");
  const ofGateway = await TestPreview.open(gateway, sessionId, { port: gateway.app.address.port });
  expect(await ofGateway.get("/api/v1/sessions")).toMatchObject({ status: 502, body: expect.stringContaining("Nothing answers on port") });
  expect((await ofGateway.get("/", { origin })).status).toBe(403);
  const { ports } = (await (await gateway.request("GET", `/api/v1/sessions/${sessionId}/processes`)).json()) as { ports: number[] };
  await gateway.request("POST", `/api/v1/sessions/${otherId}/processes`, { body: { command: "cat" } });
  expect((await (await TestPreview.open(gateway, otherId, { port: ports[0] })).get("/")).status).toBe(502);

  await client.request({ type: "delete_session", sessionId }, "session_deleted");
  await socket.closed;
  expect((await preview.get("/")).status).toBe(404);
});

test("a preview serves only the browser that has opened its link, while its user is a member", async () => {
  let skipped = 0;
  const gateway = await startTestGateway({
    withTokens: true,
    catalogue: new ScriptedAgents().catalogue,
    env: { PREVIEW_DOMAIN: "previews.example" },
    now: () => Date.now() + skipped,
  });
  const token = "acme~ada";
  const ada = await gateway.connect(token);
  await ada.request({ type: "manage_members", action: "add", userId: "bob", role: "member" }, "member_list");
  const sessionId = await ada.createSession("scripted");
  await ada.join(sessionId);
  await gateway.request("POST", `/api/v1/sessions/${sessionId}/processes`, { token, body: { command: MIRROR } });
  const [port] = (await ada.next("ports.updated")).ports;
  const ofOtherTenant = await gateway.request("POST", `/api/v1/sessions/${sessionId}/previews`, { token: "globex~eve", body: { port } });
  expect(ofOtherTenant.status).toBe(404);

  const preview = await TestPreview.create(gateway, sessionId, { port, page: "//example.com/cart?step=2" }, "acme~bob");
  const { origin } = preview.link;
  expect(origin).toMatch(/^https:\/\/[\da-f]{32}\.previews\.example$/);
  expect((await preview.get("/", { cookie: `__Host-preview=${preview.link.pathname.split("/").at(-1)}` })).status).toBe(401);
  expect((await preview.follow()).headers).toMatchObject({
    location: `${origin}//example.com/cart?step=2`,
    "set-cookie": [expect.stringMatching(/^__Host-preview=.*; HttpOnly; Secure; SameSite=None; Partitioned$/)],
  });
  expect((await preview.follow()).status).toBe(401);

  const sent = { origin, cookie: `a=1; ${preview.cookie}; b=2`, "x-forwarded-host": preview.link.host };
  const answer = await preview.get("/api/v1/sessions?x=1", sent, "x".repeat(1_000_000));
  const { url, headers, body } = JSON.parse(answer.body);
  expect([url, body.length, headers["x-forwarded-host"]]).toEqual(["/api/v1/sessions?x=1", 1_000_000, undefined]);
  expect(headers).toMatchObject({ host: `localhost:${port}`, origin: `http://localhost:${port}`, cookie: "a=1; b=2" });
  expect(answer.headers).toMatchObject({
    location: `${origin}/next`,
    "set-cookie": ["theme=dark; Path=/"],
    "content-security-policy": `frame-ancestors 'self' ${gateway.url}`,
  });

  const other = await TestPreview.open(gateway, sessionId, { port: 1 }, "acme~bob");
  const rejected = await Promise.all([
    preview.get("/", { cookie: other.cookie }),
    preview.get("/api/v1/sessions", { cookie: "", authorization: `Bearer ${token}` }),
    preview.get("/api/v1/sessions", { host: "any.previews.example", authorization: `Bearer ${token}` }),
    preview.get("/", { origin: other.link.origin }),
    preview.get("/", { "sec-fetch-site": "same-site", "sec-fetch-mode": "no-cors" }),
  ]);
  expect(rejected.map(({ status }) => status)).toEqual([401, 401, 401, 403, 403]);
  await expect(preview.connect("/", { origin: other.link.origin })).rejects.toThrow("403");
  await expect(preview.connect("/ws", { cookie: "" })).rejects.toThrow("401");
  await expect(preview.connect("/ws", { host: new URL(gateway.url).host })).rejects.toThrow("403");
  const fromPage = await gateway.request("GET", "/api/v1/sessions", { headers: { origin } });
  expect([fromPage.status, fromPage.headers.get("access-control-allow-origin")]).toEqual([401, null]);

  const stream = await preview.begin("/stream");
  expect(String(await once(stream, "data"))).toBe("first");
  const ended = once(stream, "error");
  await ada.request({ type: "manage_members", action: "remove", userId: "bob" }, "member_list");
  await ended;
  expect((await preview.get("/")).status).toBe(401);

  const [own, late] = [
    await TestPreview.open(gateway, sessionId, { port }, token),
    await TestPreview.create(gateway, sessionId, { port }, token),
  ];
  skipped = LIMITS.previewLink;
  expect([own.link.origin, (await own.get("/")).status, (await late.follow()).status]).toEqual([origin, 200, 401]);
  skipped = LIMITS.previewAccess;
  expect((await own.get("/")).status).toBe(401);
});

test("a file is shown with its neighbours, except for hidden files and those outside of the workspace", async () => {
  const gateway = await startTestGateway();
  const sessionId = await (await gateway.connect()).createSession();
  const [workspace, outside] = [gateway.workspaceOf(sessionId), await temporaryFolder()];
  await mkdir(join(workspace, "my site"), { recursive: true });
  for (const path of ["my site/index.html", "style.css", ".env"]) await writeFile(join(workspace, path), `content of ${path}`);
  await writeFile(join(outside, "private.txt"), "private");
  await symlink(outside, join(workspace, "link"));
  const create = async (body: object) => (await gateway.request("POST", `/api/v1/sessions/${sessionId}/previews`, { body })).json();
  expect(await Promise.all([{ path: "missing.html" }, { path: "../a.html" }, { path: ".env" }, {}].map(create))).toMatchObject(
    ["FILE_NOT_FOUND", "PATH_OUTSIDE_WORKSPACE", "FORBIDDEN", "INVALID_MESSAGE"].map((code) => ({ code })),
  );

  const preview = await TestPreview.create(gateway, sessionId, { path: "my site/index.html" });
  expect((await preview.follow()).headers.location).toBe(`${preview.link.origin}/my%20site/index.html`);
  expect(await preview.get("/my%20site/")).toMatchObject({
    headers: { "content-type": "text/html; charset=utf-8" },
    body: "content of my site/index.html",
  });
  expect((await preview.get("/style.css?v=1")).headers["content-type"]).toBe("text/css; charset=utf-8");
  for (const path of ["/.env", "/%2eenv", "/link/private.txt", "/..%2f..%2fjournal", `/${outside}/private.txt`, "/%", "/api/v1/sessions"]) {
    expect([400, 403, 404], path).toContain((await preview.get(path)).status);
  }
});

test("outside of development mode, previews need a separate domain", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const sessionId = await (await gateway.connect("acme~ada")).createSession();
  const response = await gateway.request("POST", `/api/v1/sessions/${sessionId}/previews`, { token: "acme~ada", body: { port: 3000 } });
  expect(await response.json()).toMatchObject({ code: "INVALID_STATE", detail: expect.stringContaining("PREVIEW_DOMAIN") });
  for (const domain of ["https://previews.example", "example.com", "previews.app.example.com"]) {
    expect(() => readConfig({ PUBLIC_URL: "https://app.example.com", PREVIEW_DOMAIN: domain })).toThrow("PREVIEW_DOMAIN");
  }
});

/** A server that writes what `ps` and `lsof` of macOS print about it. */
const MAC_SERVER = `const server = net.createServer((socket) => socket.end("reached")).listen(0, "127.0.0.1", () => {
  const { pid, ppid, env } = process;
  fs.writeFileSync("ps.out", [pid, ppid, pid, "Ss Mon Jan  6 09:00:00 2025 node DIMINUENDO_AGENT=" + env.DIMINUENDO_AGENT].join(" "));
  fs.writeFileSync("lsof.out", ["p" + pid, "u501", "f12", "tIPv4", "n127.0.0.1:" + server.address().port, "TST=LISTEN", ""].join("\\n"));
  console.log("listening");
})`;

testWith("user namespaces")("with /proc covered, lsof and ps find the ports and processes of a session", async () => {
  const cwd = await temporaryFolder();
  for (const name of ["ps", "lsof"]) await writeFile(join(cwd, name), '#!/bin/sh\ncat "$0.out"\n', { mode: 0o755 });
  const script = `const { NoSandbox } = await import(${JSON.stringify(new URL("../../agents/process/no-sandbox.ts", import.meta.url))});
    const sandbox = new NoSandbox();
    const args = ["-e", ${JSON.stringify(MAC_SERVER)}];
    const server = await sandbox.start({ command: process.execPath, args, cwd: ".", env: {}, shell: false });
    await events.once(server.stdout, "data");
    const [port] = await sandbox.ports.list();
    const answer = await (await sandbox.ports.connect(port))?.toArray();
    console.log(String(answer), (await sandbox.processes()).map(({ id }) => id === server.pid));
    await server.kill();
    process.exit();`;
  const covered = ["--user", "--map-root-user", "--mount", "sh", "-c", 'mount -t tmpfs tmpfs /proc && exec "$0" -e "$1"'];
  const env = { PATH: `${cwd}:${process.env["PATH"]}` };
  const { stdout } = await promisify(execFile)("unshare", [...covered, process.execPath, script], { cwd, env });
  expect(stdout).toBe("reached [ true ]\n");
});
