import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { Member } from "../../core/request/membership.ts";
import { keyWithout, memberWithout, outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import { type PreviewGrant, PreviewGrants } from "./preview-grants.ts";
import { PreviewHosts, type PreviewHostsOptions } from "./preview-hosts.ts";
import { PreviewTargets } from "./preview-targets.ts";
import { previewsModule } from "./previews-module.ts";
import { SessionPreviewsOperations } from "./previews-operations.ts";

const HOST = "a.previews.example";
const LABEL = "0123456789abcdef".repeat(2);
const DEV = { devMode: true, previewDomain: null };

function grantOf(userId = "bob", tenantId = "acme", sessionId = "s"): PreviewGrant {
  const membership = new Member(userId, tenantId, "", "member");
  return { membership, sessionId, port: 3000, origin: `https://${HOST}`, page: "/", ancestors: [] };
}

function hostsWith(options: Partial<PreviewHostsOptions> = {}): PreviewHosts {
  return new PreviewHosts({
    devMode: false,
    previewDomain: "previews.example",
    allowedOrigins: [],
    keys: { current: async () => ({ id: "a", value: "key" }) },
    ...options,
  });
}

function granted() {
  const clock = { now: 1000 };
  const held = new Map<{ accessEnded(): void }, [expiresAt: number, needs: string]>();
  const grants = new PreviewGrants(
    { hold: (holder, { expiresAt }, needs) => void held.set(holder, [expiresAt, needs]), release: (holder) => void held.delete(holder) },
    () => clock.now,
  );
  const open = (grant = grantOf()) => grants.redeem(grants.add(grant).secret, HOST)?.cookie ?? "";
  return { clock, held, grants, open, isValid: (cookie: string) => grants.byCookie(cookie, HOST) !== null };
}

test("a link lasts to its last millisecond, and its cookie from the time of its opening", () => {
  const { clock, held, grants, isValid } = granted();
  const { secret, expiresAt } = grants.add(grantOf());
  expect([expiresAt, ...held.values()]).toEqual([1000 + LIMITS.previewLink, [expiresAt, "session:write"]]);
  clock.now = expiresAt - 1;
  const cookie = grants.redeem(secret, HOST)?.cookie ?? "";
  expect([cookie.length, isValid(secret)]).toEqual([43, false]);
  expect([...held.values()]).toEqual([[clock.now + LIMITS.previewAccess, "session:write"]]);
  clock.now += LIMITS.previewAccess - 1;
  expect(isValid(cookie)).toBe(true);
  clock.now++;
  expect(isValid(cookie)).toBe(false);
});

test("the end of a user's access closes the requests that are still open, and those that come late", () => {
  const { held, grants, open, isValid } = granted();
  const grant = grantOf();
  const cookies = [open(grant), open()];
  const closed: string[] = [];
  grants.onEnd(grant, () => closed.push("open"));
  grants.onEnd(grant, () => closed.push("finished"))();
  expect(closed).toEqual([]);
  [...held.keys()][0]?.accessEnded();
  grants.onEnd(grant, () => closed.push("late"));
  expect([closed, cookies.map(isValid), held.size]).toEqual([["open", "late"], [false, true], 1]);
});

test("a user has 256 grants, and a further one ends the one that they have used least recently", () => {
  const { open, isValid } = granted();
  const neighbours = [open(grantOf("eve")), open(grantOf("bob", "globex"))];
  const own = Array.from({ length: 256 }, () => open());
  expect(isValid(own[0] ?? "")).toBe(true);
  own.push(open());
  expect(own.filter((cookie) => !isValid(cookie))).toEqual([own[1]]);
  expect(neighbours.map(isValid)).toEqual([true, true]);
});

test("a restriction ends the links of those whom it leaves out, and the gateway's stop ends all", async () => {
  const listeners: ((restriction: object) => void)[] = [];
  const context = { storage: {}, config: DEV, gateways: { isCluster: false }, now: () => 0 };
  const parts = { broadcaster: { onRestriction: (listener: (restriction: object) => void) => listeners.push(listener) } };
  const { grants, stop } = previewsModule(
    stub(context),
    stub({ parts, people: { access: { hold: () => undefined, release: () => undefined } } }),
  );
  const ended: string[] = [];
  for (const grant of [grantOf("ada"), grantOf("bob"), grantOf("eve", "acme", "other")]) {
    grants.add(grant);
    grants.onEnd(grant, () => ended.push(grant.membership.userId));
  }
  for (const listener of listeners) listener({ tenantId: "acme", sessionId: "s", readers: ["ada"] });
  expect(ended).toEqual(["bob"]);
  await stop();
  expect(ended).toEqual(["bob", "ada", "eve"]);
});

test("each session, port and key has its own origin, which a restart keeps", async () => {
  const url = "http://localhost:8080";
  const originOf = (options: Partial<PreviewHostsOptions>, sessionId = "s", port: number | null = 1) =>
    hostsWith(options).originOf(sessionId, port, url);
  const keys = { current: async () => ({ id: "b", value: "other" }) };
  const origins = await Promise.all([originOf({}), originOf({}, "s", 2), originOf({}, "s", null), originOf({}, "t"), originOf({ keys })]);
  expect(new Set(origins).size).toBe(5);
  expect(await originOf({})).toBe(origins[0]);
  expect(await originOf({ devMode: true })).toMatch(/^https:\/\/[\da-f]{32}\.previews\.example$/);
  expect(await originOf(DEV)).toMatch(/^http:\/\/[\da-f]{32}\.localhost:8080$/);
  await expect(originOf({ previewDomain: null })).rejects.toThrow("PREVIEW_DOMAIN");
});

test("a grant that another has led to does not outlast it", () => {
  const { grants, clock } = granted();
  const first = grantOf();
  grants.redeem(grants.add(first).secret, HOST);
  clock.now += LIMITS.previewAccess - 1;
  const cookie = grants.redeem(grants.add(grantOf(), first).secret, HOST)?.cookie ?? "";
  expect(grants.byCookie(cookie, HOST)).not.toBeNull();
  clock.now += 1;
  expect(grants.byCookie(cookie, HOST)).toBeNull();
});

test.each<[Partial<PreviewHostsOptions>, string | undefined, string | null]>([
  [{}, "A.Previews.Example.:443", HOST],
  [{}, "previews.example", null],
  [{}, "mypreviews.example", null],
  [{}, `${HOST}.other.example`, null],
  [{}, undefined, null],
  [{ previewDomain: null }, `${LABEL}.localhost`, null],
  [DEV, `${LABEL}.localhost:8080`, `${LABEL}.localhost`],
  [DEV, "gateway.localhost", null],
  [DEV, `a${LABEL}.localhost`, null],
  [DEV, `${LABEL}.localhost.example`, null],
])("with %j, the host %s is the preview %s", (options, host, name) => {
  expect(hostsWith(options).nameOf(host)).toBe(name);
});

test("the gateway and the allowed origins may frame a preview, and local pages only in development mode", () => {
  const all = [hostsWith(), hostsWith(DEV), hostsWith({ previewDomain: null })];
  const sources = all.map(({ frameSource }) => frameSource);
  expect(sources).toEqual(["https://*.previews.example", "http://*.localhost:*", null]);
  const ancestors = hostsWith({ allowedOrigins: ["https://app.example"] }).ancestorsFor("https://gateway.example/base");
  expect(ancestors).toEqual(["'self'", "https://gateway.example", "https://app.example"]);
  expect(hostsWith(DEV).ancestorsFor("")).toEqual(["'self'", "http://localhost:*", "http://127.0.0.1:*"]);
});

test("a session admits the maximum of connections, and is in use while one is open and after its last request", async () => {
  const asked = new Set<string>();
  const permissionsOf = async (caller: object) => {
    asked.add(JSON.stringify(caller));
    return ["session:write"];
  };
  const targets = new PreviewTargets(
    stub({ apiKeys: { permissionsOf }, now: () => 50, directory: { findFor: async () => ({ record: {} }) } }),
  );
  const admit = (signal: AbortSignal, grant = grantOf()) => outcomeOf(() => targets.admit(grant, signal));
  expect(targets.isInUse("s", 0)).toBe(false);
  await admit(AbortSignal.abort());
  expect([targets.isInUse("s", 49), targets.isInUse("s", 50)]).toEqual([true, false]);
  const requests = Array.from({ length: LIMITS.previewConnections }, () => new AbortController());
  for (const { signal } of requests) expect(await admit(signal)).toBe("passed");
  expect(await admit(AbortSignal.abort())).toMatch(/^AGENT_UNAVAILABLE/);
  expect(await admit(AbortSignal.abort(), { ...grantOf(), sessionId: "other", membership: keyWithout(memberWithout()) })).toBe("passed");
  for (const request of requests.slice(1)) request.abort();
  expect([await admit(AbortSignal.abort()), targets.isInUse("s", 50)]).toEqual(["passed", true]);
  requests[0]?.abort();
  expect(targets.isInUse("s", 50)).toBe(false);
  expect([...asked].map((json) => JSON.parse(json))).toEqual([null, "key"].map((keyId) => ({ tenantId: "acme", userId: "bob", keyId })));
});

test("a link needs either a port or a path, a page needs a port, and an archived session gets none", async () => {
  const { grants } = granted();
  const operations = new SessionPreviewsOperations({ layout: stub({}), hosts: hostsWith(), grants });
  const create = (body: object, archived = false) => {
    const session = { record: { archived }, scope: { admit: () => undefined } };
    return operations.create(stub({ sessionId: "s", body }), stub({ session, membership: memberWithout(), http: { gatewayUrl: "" } }));
  };
  for (const body of [{}, { port: 1, path: "a" }, { path: "a", page: "/" }]) {
    await expect(create(body)).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
  }
  await expect(create({ port: 1 }, true)).rejects.toMatchObject({ code: "SESSION_ARCHIVED" });
  const { url, expiresAt } = (await create({ port: 1 })).body;
  expect(Date.parse(expiresAt)).toBe(1000 + LIMITS.previewLink);
  expect(grants.redeem(url.split("/").at(-1) ?? "", new URL(url).hostname)?.grant).toMatchObject({ sessionId: "s", port: 1, page: "/" });
});
