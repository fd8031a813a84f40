import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { restrictedRequest } from "../../core/security/restricted-fetch.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { GitError } from "../../sessions/git/git.ts";
import { GitServer } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { GitAccess, type GitAccessOptions } from "./git-access.ts";
import { GitProxy } from "./proxy/git-proxy.ts";
import { packetLine } from "./proxy/ref-updates.ts";
import type { Remote, RemoteAccess } from "./remote.ts";
import { SessionBranches } from "./session-branches.ts";
import { FailedPushes, readFailedPush } from "./session-pushes.ts";

/** A path below a repository, and the body of a POST. */
type GitCall = readonly [suffix: string, body?: string];

const LOGIN = `Basic ${btoa("oauth2:token")}`;
const batch = (operation?: string): GitCall => ["info/lfs/objects/batch", JSON.stringify({ operation })];
const push = (...refs: string[]): GitCall => [
  "git-receive-pack",
  `${refs.map((ref) => packetLine(`${"0".repeat(40)} ${"1".repeat(40)} ${ref}\n`)).join("")}0000`,
];
const READS: readonly GitCall[] = [["info/refs?service=git-upload-pack"], ["git-upload-pack", "0000"], batch("download")];
const WRITES: readonly GitCall[] = [["info/refs?service=git-receive-pack"], push("refs/heads/own"), batch("upload"), batch()];

/** Starts a server that gives each request the same answer. */
async function answering(body: object = {}, status = 200, headers = {}): Promise<GitServer> {
  const server = await GitServer.start();
  server.intercept = (request, response) =>
    Boolean(request.resume().on("end", () => response.writeHead(status, headers).end(JSON.stringify(body))));
  return server;
}

/** The tenant has the repositories `acme/shop` and `acme/library` at a server. */
async function prepared(server: GitServer, options: Partial<GitAccessOptions> = {}) {
  const [remote, library] = ["shop", "library"].map(
    (name): Remote => stub({ tenantId: "acme", id: name, name, kind: "git", location: `${server.url}/acme/${name}.git` }),
  ) as [Remote, Remote];
  const pushes: unknown[] = [];
  const layout = new Layout(await temporaryFolder());
  for (const id of ["session", "reader"]) await mkdir(layout.workspace(id), { recursive: true });
  const branches = new SessionBranches(layout, async () => undefined);
  const atServer = new Map(["base", "trunk", "theirs"].map((name) => [name, OLD ?? ""]));
  const gitAccess = new GitAccess({
    proxy: new GitProxy(join(await temporaryFolder(), "git-proxy")),
    open: restrictedRequest(["127.0.0.1"]),
    remotes: {
      current: async (given) => given,
      list: async () => [remote, library],
      token: async () => "token",
      nextToken: async () => null,
    },
    refsAt: async () => ({ branches: atServer, tags: ["v1"], head: "trunk" }),
    branches,
    failures: new FailedPushes(layout, async () => "turn"),
    refresh: async () => undefined,
    fetch: async () => undefined,
    push: async () => undefined,
    owns: () => true,
    onPush: async (_tenantId, _sessionId, updates) => pushes.push(...updates.map(({ ref }) => ref)),
    checkWork: async () => undefined,
    onMoved: async () => undefined,
    ...options,
  });
  onTestFinished(() => gitAccess.close());
  const forSession = (fields: object = {}) =>
    gitAccess.forSession(remote, {
      id: "session",
      source: { branch: "own", ref: "base" },
      restrictions: null,
      ...fields,
    });
  /** Sends a request to the proxy. Returns its answer, and the logins of the requests that have reached the server. */
  const send = async ({ gitProxy, secrets }: RemoteAccess, [suffix, body]: GitCall, repository = "acme/shop.git") => {
    const url = `http://127.0.0.1:${gitProxy?.port}/git/${secrets[0]}/${repository}/${suffix}`;
    const response = await fetch(url, { headers: { authorization: "Basic of-the-agent" }, ...(body && { method: "POST", body }) });
    return {
      status: response.status,
      text: await response.text(),
      logins: server.arrived.splice(0).map(({ authorization }) => authorization),
    };
  };
  const failure = async (id = "session", turnId = "turn") => (await readFailedPush(layout, id, turnId))?.reason;
  return { remote, gitAccess, pushes, branches, atServer, failure, forSession, send };
}

const PASSED = { status: 200, logins: [LOGIN] };
const denied = (reason: string) => ({ status: 403, text: expect.stringContaining(reason), logins: [] });

test("a read-only session fetches and downloads, but neither pushes nor uploads", async () => {
  const { failure, forSession, send } = await prepared(await answering());
  const reader = await forSession({ id: "reader", restrictions: { git: "read" } });
  for (const call of READS) expect(await send(reader, call), call[0]).toMatchObject(PASSED);
  for (const call of WRITES) expect(await send(reader, call), call[0]).toEqual(denied("read-only"));
  expect([await failure("reader"), await failure("reader", "next")]).toEqual([expect.stringContaining("read-only"), undefined]);
  for (const call of WRITES) expect(await send(await forSession(), call), call[0]).toMatchObject(PASSED);
});

test("the gateway writes only to the repository of its work, and logs in only to registered ones", async () => {
  const { remote, gitAccess, send } = await prepared(await answering());
  const ended = await gitAccess.forGateway(remote, async (access) => {
    for (const call of WRITES) {
      expect(await send(access, call)).toMatchObject(PASSED);
      for (const other of ["acme/library.git", "acme/other.git"]) expect(await send(access, call, other)).toEqual(denied("only be read"));
    }
    for (const call of READS) {
      expect(await send(access, call, "acme/library.git")).toMatchObject(PASSED);
      expect(await send(access, call, "acme/other.git")).toMatchObject({ status: 200, logins: [undefined] });
    }
    return access;
  });
  expect(await send(ended, batch("download"))).toEqual(denied("has ended"));
});

test("a session reaches no other repository and no other path, and nothing after its end", async () => {
  const { gitAccess, forSession, send } = await prepared(await answering());
  const access = await forSession();
  for (const repository of ["acme/library.git", "acme/shop-docs.git", "acme/Shop.git", "acme/shop.git/inner", "acme"]) {
    expect(await send(access, batch("download"), repository), repository).toEqual(denied("access to shop only"));
  }
  const others: GitCall[] = [["HEAD"], ["info/refs"], ["git-receive-pack"], ["info/lfs/locks", "{}"]];
  for (const call of others) expect(await send(access, call), call[0]).toEqual(denied("Only fetch and push"));
  expect(await send(access, batch("download"), "acme/shop")).toMatchObject(PASSED);
  gitAccess.end("session");
  expect(await send(access, batch("download"))).toEqual(denied("has ended"));
});

test("a push reaches the server, and is recorded, only if each ref is a branch with a free name", async () => {
  const { pushes, forSession, send } = await prepared(await answering());
  const rejected = { status: 200, text: expect.stringContaining("only its own branch"), logins: [] };
  const access = await forSession();
  for (const ref of [
    ...["theirs", "Theirs", "theirs/a", "V1", "OWN", "diminuendo/a-4567abcd"].map((name) => `refs/heads/${name}`),
    "refs/tags/own",
  ]) {
    expect(await send(access, push("refs/heads/own", ref)), ref).toEqual(rejected);
  }
  const many = push(...Array.from({ length: 21 }, (_, index) => `refs/heads/${index}`));
  expect(await send(access, many)).toEqual({ ...rejected, text: expect.stringContaining("at most 20") });
  expect(await send(access, push("refs/heads/own"))).toMatchObject(PASSED);
  expect(pushes).toEqual(["refs/heads/own"]);
});

const [NONE, OLD, NEW] = ["0", "2", "1"].map((digit) => digit.repeat(40));
const update = (old = "", commit = "", ref = ""): GitCall => ["git-receive-pack", `${packetLine(`${old} ${commit} refs/${ref}\n`)}0000`];
const WITH_REPOSITORY = { source: { branch: "diminuendo/session", ref: "base" } };

/** Starts a server that answers each push with the lines of `report`. */
async function reporting() {
  const [server, report] = [await GitServer.start(), ["unpack ok"]];
  server.intercept = (request, response) =>
    Boolean(request.resume().on("end", () => response.end(`${report.map(packetLine).join("")}0000`)));
  return { report, ...(await prepared(server)) };
}

test.each([{}, WITH_REPOSITORY])(
  "a session changes a branch only after the server has created it, and until it is deleted",
  async (fields) => {
    const { report, remote, branches, atServer, forSession, send } = await reporting();
    const access = await forSession(fields);
    const arrives = async (...command: (string | undefined)[]) => (await send(access, update(...command))).logins.length > 0;
    for (const name of ["base", "trunk"]) await branches.set("session", { remote }, name, OLD ?? "");
    await branches.set("session", { remote, url: "https://git.example/fork" }, "theirs", OLD ?? "");
    for (const ref of ["heads/base", "heads/trunk", "heads/theirs", "tags/v1"]) {
      for (const command of [
        [OLD, NEW],
        [OLD, NONE],
        [NONE, NONE],
        [NONE, NEW],
      ])
        expect(await arrives(...command, ref), ref).toBe(false);
    }
    for (const ref of ["tags/v2", "notes/commits"]) expect(await arrives(NONE, NEW, ref), ref).toBe(false);
    // Somebody could create the branch with this commit after the check.
    expect(await arrives(OLD, NEW, "heads/soon")).toBe(false);

    report.push("ng refs/heads/raced exists", "ok refs/heads/fix");
    for (const name of ["raced", "unconfirmed", "fix"]) {
      expect(await arrives(NONE, NEW, `heads/${name}`)).toBe(true);
      atServer.set(name, NEW ?? "");
      expect(await arrives(NEW, NEW, `heads/${name}`), name).toBe(name === "fix");
    }
    expect([await arrives(NEW, NONE, "heads/fix"), await arrives(NEW, OLD, "heads/fix")]).toEqual([true, false]);
  },
);

test.each(["open", "merged"])("a pull request that is %s gives a right to its branch only at its commit", async (state) => {
  const { remote, branches } = await prepared(await answering());
  await branches.set("session", { remote }, "own", OLD ?? "");
  const refs = { branches: new Map([["own", NEW ?? ""]]), tags: [], head: "trunk" };
  const session = (commit = "") => ({ id: "session", source: null, pullRequest: { state, head: "own", commit } });
  const mayWrite = (commit?: string) => branches.mayWrite(stub(session(commit)), { remote }, refs, "own").catch(() => false);
  expect([await mayWrite(NEW), await mayWrite(OLD)]).toEqual([true, false]);
});

test("a push that arrives makes up for a failed one, but not for a rejected tag", async () => {
  const { report, failure, forSession, send } = await reporting();
  const access = await forSession(WITH_REPOSITORY);
  const after = (call: GitCall) => send(access, call).then(() => failure());
  report.push("ng refs/heads/locked hook declined", "ok refs/heads/fix");
  expect(await after(update(OLD, NEW, "heads/base"))).toContain("The gateway rejected refs/heads/base");
  expect(await after(push())).toContain("The gateway rejected refs/heads/base");
  expect(await after(push("refs/heads/fix", "refs/heads/locked"))).toBe("The server did not accept refs/heads/locked: hook declined");
  expect(await after(push("refs/heads/fix"))).toBeUndefined();
  await after(push("refs/tags/v1"));
  expect(await after(push("refs/heads/fix"))).toContain("refs/tags/v1");
});

test("git is not asked for a password when the server rejects the token", async () => {
  const { forSession, send } = await prepared(await answering({}, 401));
  expect(await send(await forSession(), batch("download"))).toEqual({ ...denied("rejects the token"), logins: [LOGIN] });
});

test("a transfer of Git LFS keeps its method and address, and takes the login to no other server", async () => {
  const [server, storage] = [await answering(), await answering()];
  server.intercept = ({ url }, response) => {
    const objects = [storage.url, server.url].map((start) => ({ actions: { download: { href: `${start}/object` } } }));
    if (url === "/object") response.writeHead(302, { location: `${storage.url}/moved` }).end();
    else response.end(JSON.stringify({ objects }));
    return true;
  };
  const { forSession, send } = await prepared(server);
  const { objects } = JSON.parse((await send(await forSession(), batch("download"))).text);
  for (const { actions } of objects) {
    const { href } = actions.download;
    expect((await fetch(href, { method: "PUT", body: "content" })).status).toBe(405);
    expect((await fetch(href.replace("/transfers/", "/transfers/AAAA"))).status).toBe(404);
    expect((await fetch(href)).status).toBe(200);
  }
  expect(server.arrived).toEqual([{ path: "/object", authorization: LOGIN }]);
  expect(storage.arrived).toEqual(["/object", "/moved"].map((path) => ({ path, authorization: undefined })));
});

const [FETCH_REFS, PUSH_REFS]: [GitCall, GitCall] = [["info/refs?service=git-upload-pack"], ["info/refs?service=git-receive-pack"]];

test.each([401, 403, 404])("a request without a body that the server answers with %i is repeated with the next token", async (status) => {
  const nextToken = vi.fn<GitAccessOptions["remotes"]["nextToken"]>(async (_remote, { retries }) => (retries === 0 ? "next" : null));
  const remotes = { current: async (given: Remote) => given, token: async () => "token", nextToken };
  const { failure, forSession, send } = await prepared(await answering({}, status), { remotes: stub(remotes) });
  const access = await forSession();
  expect(await send(access, PUSH_REFS)).toMatchObject({ status: Math.max(status, 403), logins: [LOGIN, `Basic ${btoa("oauth2:next")}`] });
  expect(await failure()).toMatch(status === 401 ? "rejects the token" : `status ${status}`);
  expect((await send(access, ["git-upload-pack", "0000"])).logins).toEqual([LOGIN]);
  expect(nextToken.mock.calls.map(([, rejected]) => rejected)).toEqual([
    { status, retries: 0, isPush: true, token: "token" },
    { status, retries: 1, isPush: true, token: "next" },
    { status, retries: 0, isPush: false, token: "token" },
  ]);
});

test("a redirect is not followed, but its address is shown", async () => {
  const server = await answering({}, 301, { location: "/acme/new.git/info/refs?service=git-upload-pack" });
  const { forSession, send } = await prepared(server);
  const text = `The repository has moved to ${server.url}/acme/new.git. Use its new URL.\n`;
  expect(await send(await forSession(), FETCH_REFS)).toEqual({ status: 502, text, logins: [LOGIN] });
});

test("only harmless headers pass in both directions, and a push must not be compressed", async () => {
  const server = await answering();
  server.intercept = ({ headers }, response) =>
    Boolean(response.writeHead(200, { "set-cookie": "a=b", "cache-control": "no-cache" }).end(JSON.stringify(headers)));
  const { gitProxy, secrets } = await (await prepared(server)).forSession();
  const url = `http://127.0.0.1:${gitProxy?.port}/git/${secrets[0]}/acme/shop.git`;
  const response = await fetch(`${url}/${FETCH_REFS[0]}`, { headers: { cookie: "a=b", "git-protocol": "version=2" } });
  const arrived = (await response.json()) as Record<string, string>;
  expect([arrived["cookie"], arrived["git-protocol"]]).toEqual([undefined, "version=2"]);
  expect(["set-cookie", "cache-control"].map((name) => response.headers.get(name))).toEqual([null, "no-cache"]);
  const compressed = await fetch(`${url}/git-receive-pack`, { method: "POST", body: "0000", headers: { "content-encoding": "gzip" } });
  expect(compressed.status).toBe(415);
});

test("access follows the origin and the owner", async () => {
  const server = await answering();
  let isOwned = true;
  const { remote, gitAccess, forSession, send } = await prepared(server, { owns: () => isOwned });
  const location = `${server.url}/acme/shop`;
  const access = await forSession();
  for (const [kind, path] of [
    ["gitlab", "shop.git"],
    ["git", "shop"],
  ] as const) {
    const failing = gitAccess.forGateway({ ...remote, kind, location }, async ({ gitProxy, secrets }) => {
      const proxied = `http://127.0.0.1:${gitProxy?.port}/git/${secrets[0]}/acme/shop`;
      await fetch(`${proxied}/${FETCH_REFS[0]}`);
      throw new GitError(`No ${proxied}`);
    });
    await expect(failing).rejects.toEqual(new GitError(`No ${location}`));
    expect(server.arrived.splice(0)).toMatchObject([{ path: `/acme/${path}/info/refs` }]);
  }
  isOwned = false;
  expect(await send(access, FETCH_REFS)).toEqual(denied("has ended"));
});

test("a transfer of Git LFS has the headers that the server names, and follows five redirects of a download", async () => {
  const server = await answering();
  const action = (path: string, header = {}) => ({ href: server.url + path, header });
  const offered = [
    { authenticated: true, actions: { download: action("/5"), other: action("/0") } },
    { actions: { download: action("/1", { Authorization: "own" }), upload: action("/1"), verify: action("/0") } },
    { actions: { download: action("/6") } },
    { actions: { download: action("/failing") } },
    { oid: "1", size: 2, error: { code: 404 } },
  ];
  server.intercept = ({ url = "" }, response) => {
    const left = Number(url.slice(1));
    if (left > 0) response.writeHead(307, { location: `/${left - 1}` });
    else if (url === "/failing") response.writeHead(400);
    return Boolean(response.end(JSON.stringify({ objects: offered })));
  };
  const { forSession, send } = await prepared(server);
  const access = await forSession();
  const { objects } = JSON.parse((await send(access, batch("download"))).text);
  const transfer = async (index: number, name = "download", method = "GET") => {
    const { status } = await fetch(objects[index].actions[name].href, { method });
    return [status, ...server.arrived.splice(0).map(({ authorization }) => authorization)];
  };
  expect(Object.keys(objects[0].actions)).toEqual(["download"]);
  expect(objects[4]).toEqual({ ...offered[4], authenticated: true });
  expect(await transfer(0)).toEqual([200, ...Array(6).fill(undefined)]);
  expect(await transfer(1)).toEqual([200, "own", "own"]);
  expect(await transfer(1, "upload", "PUT")).toEqual([502, LOGIN]);
  expect(await transfer(1, "verify", "POST")).toEqual([200, LOGIN]);
  expect(await transfer(2)).toEqual([502, ...Array(6).fill(LOGIN)]);
  expect(await transfer(3)).toEqual([502, LOGIN]);
  const [suffix] = batch();
  expect((await send(access, [suffix, "junk"])).status).toBe(422);
  expect((await send(access, [suffix, "{}".padEnd(4 * 1024 * 1024)])).status).toBe(200);
  expect((await send(access, [suffix, "{}".padEnd(4 * 1024 * 1024 + 1)])).status).toBe(413);
});

test("a proxy for its owner alone rejects a connection whose user is unknown, despite its key", async () => {
  const server = await answering();
  const open = async () => {
    const { forSession, send } = await prepared(server, { proxy: new GitProxy(join(await temporaryFolder(), "git-proxy"), true) });
    const access = await forSession();
    return () => send(access, ["git-upload-pack", "0000"]);
  };
  const [own, unknown] = [await open(), await open()];
  expect(await own()).toMatchObject(PASSED);
  // No socket of the machine has this port.
  const disguise = (message: unknown) => Object.defineProperty((message as { socket: object }).socket, "remotePort", { value: 0 });
  subscribe("net.server.socket", disguise);
  onTestFinished(() => void unsubscribe("net.server.socket", disguise));
  expect(await unknown()).toEqual(denied("only its own user"));
});
