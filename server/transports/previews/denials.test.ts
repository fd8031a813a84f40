import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { CredentialScopeGuard } from "../../sessions/credential-scope.ts";
import { PreviewGrants } from "../../sessions/previews/preview-grants.ts";
import { PreviewHosts } from "../../sessions/previews/preview-hosts.ts";
import { PreviewTargets } from "../../sessions/previews/preview-targets.ts";
import { SessionPreviewsOperations } from "../../sessions/previews/previews-operations.ts";
import { TestPreview } from "../../sessions/previews/testing/test-preview.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { PreviewServer } from "./preview-server.ts";

const PAGE = { path: "index.html" };

/** Serves the previews that `bob` opens in a session of `ada`, which uses her personal key. */
async function prepared() {
  const folder = await temporaryFolder();
  for (const path of ["index.html", ".env", "inner/.git/config"]) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), "content");
  }
  const state = {
    now: 0,
    member: memberWithout(),
    record: { id: "session", createdBy: "ada", credentialScope: "personal", archived: false },
    workspace: { restore: async () => {} },
  };
  const [layout, now, ignore] = [stub({ workspace: () => folder }), () => state.now, () => undefined];
  const hosts = new PreviewHosts({
    devMode: false,
    previewDomain: "previews.example",
    allowedOrigins: [],
    keys: { current: async () => ({ id: "a", value: "key" }) },
  });
  const grants = new PreviewGrants({ hold: ignore, release: ignore }, now);
  const permissionsOf = async () => state.member.identity.permissions;
  const targets = new PreviewTargets(stub({ layout, now, apiKeys: { permissionsOf }, directory: { findFor: async () => state } }));
  const previews = new PreviewServer({ hosts, grants, targets, logger: stub({ warn: ignore }) });
  const server = createServer((request, response) => previews.request(request, response)).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const session = { ...state, scope: new CredentialScopeGuard(stub(state.record), pass) };
  const call = stub({ session, membership: state.member, http: { gatewayUrl: url, closed: new AbortController().signal } });
  const create = (body: unknown) =>
    new SessionPreviewsOperations({ layout, hosts, grants }).create(stub({ sessionId: "session", body }), call);
  const request = async (_method: string, _path: string, { body }: { body?: unknown } = {}) =>
    Response.json((await create(body)).body, { status: 201 });
  return { state, grants, create, gateway: { url, request } };
}

const statusOf = async (preview: TestPreview, headers: Record<string, string> = {}) => (await preview.get("/index.html", headers)).status;

test("a link works once and at its own host, and only its cookie opens the preview", async () => {
  const { state, gateway } = await prepared();
  const preview = await TestPreview.create(gateway, "session", PAGE);
  const host = "other.previews.example";
  expect([await statusOf(preview), (await preview.get(preview.link.pathname, { host })).status]).toEqual([401, 401]);
  expect([(await preview.follow()).status, (await preview.follow()).status]).toEqual([303, 401]);
  expect([await statusOf(preview), await statusOf(preview, { host })]).toEqual([200, 401]);
  const late = await TestPreview.create(gateway, "session", PAGE);
  const [name, secret] = preview.cookie.split("=");
  expect(await statusOf(late, { cookie: `${name}=${late.link.pathname.split("/").at(-1)}` })).toBe(401);
  expect((await preview.get(preview.link.pathname.replace(/[^/]+$/, secret ?? ""))).status).toBe(401);
  state.now = LIMITS.previewLink;
  expect([(await late.follow()).status, await statusOf(preview)]).toEqual([401, 200]);
  state.now = LIMITS.previewAccess;
  expect(await statusOf(preview)).toBe(401);
});

test("other sites can only navigate to a preview, and nobody gets its hidden files", async () => {
  const preview = await TestPreview.open((await prepared()).gateway, "session", PAGE);
  const statuses = [
    [{ origin: "https://other.example" }, 403],
    [{ "sec-fetch-site": "same-site", "sec-fetch-mode": "no-cors" }, 403],
    [{ "sec-fetch-site": "cross-site", "sec-fetch-mode": "navigate" }, 200],
    [{ origin: preview.link.origin }, 200],
  ] as const;
  for (const [headers, status] of statuses) expect(await statusOf(preview, headers), JSON.stringify(headers)).toBe(status);
  for (const path of ["/.env", "/%2Eenv", "/inner/.git/config"]) expect((await preview.get(path)).status, path).toBe(403);
});

test("a preview ends with the permission of its user, with the session, and with the user's access to it", async () => {
  const { state, grants, gateway } = await prepared();
  const preview = await TestPreview.open(gateway, "session", PAGE);
  state.member = memberWithout("session:write");
  expect(await statusOf(preview)).toBe(403);
  state.member = memberWithout();
  state.record.archived = true;
  expect(await statusOf(preview)).toBe(409);
  state.record.archived = false;
  grants.restrict({ tenantId: "acme", sessionId: "other", readers: ["ada"] });
  grants.restrict({ tenantId: "acme", sessionId: "session", readers: ["ada", "bob"] });
  expect(await statusOf(preview)).toBe(200);
  grants.restrict({ tenantId: "acme", sessionId: "session", readers: ["ada"] });
  expect(await statusOf(preview)).toBe(401);
});

test("only its creator previews a port of a session with a personal key", async () => {
  const { state, create } = await prepared();
  expect(await outcomeOf(() => create({ port: 3000 }))).toMatch(/^FORBIDDEN: .*personal key/);
  state.record.createdBy = "bob";
  expect(await outcomeOf(() => create({ port: 3000 }))).toBe("passed");
});
