import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { restrictedRequest } from "../../../core/security/restricted-fetch.ts";
import { GitServer } from "../../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { GitProxy } from "./git-proxy.ts";
import type { Origin } from "./origin.ts";
import { packetLine } from "./ref-updates.ts";
import { type Remote, Remotes } from "./remotes.ts";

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
async function prepared(server: GitServer) {
  const [origin, library] = ["shop", "library"].map(
    (name): Origin => stub({ tenantId: "acme", id: name, name, kind: "git", location: `${server.url}/acme/${name}.git` }),
  ) as [Origin, Origin];
  const pushes: unknown[] = [];
  const remotes = new Remotes({
    proxy: new GitProxy(join(await temporaryFolder(), "git-proxy")),
    open: restrictedRequest(["127.0.0.1"]),
    origins: {
      current: async (given) => given,
      list: async () => [origin, library],
      token: async () => "token",
      nextToken: async () => null,
    },
    branches: { add: async () => undefined },
    refresh: async () => undefined,
    owns: () => true,
    onPush: async (_tenantId, _sessionId, updates) => pushes.push(...updates.map(({ ref }) => ref)),
  });
  onTestFinished(() => remotes.close());
  const forSession = (fields: object = {}) =>
    remotes.forSession(origin, { id: "session", source: { branch: "own" }, restrictions: null, ...fields });
  /** Sends a request to the proxy. Returns its answer, and the logins of the requests that have reached the server. */
  const send = async ({ gitProxy, secrets }: Remote, [suffix, body]: GitCall, repository = "acme/shop.git") => {
    const url = `http://127.0.0.1:${gitProxy?.port}/git/${secrets[0]}/${repository}/${suffix}`;
    const response = await fetch(url, { headers: { authorization: "Basic of-the-agent" }, ...(body && { method: "POST", body }) });
    return {
      status: response.status,
      text: await response.text(),
      logins: server.arrived.splice(0).map(({ authorization }) => authorization),
    };
  };
  return { origin, remotes, pushes, forSession, send };
}

const PASSED = { status: 200, logins: [LOGIN] };
const denied = (reason: string) => ({ status: 403, text: expect.stringContaining(reason), logins: [] });

test("a read-only session fetches and downloads, but neither pushes nor uploads", async () => {
  const { forSession, send } = await prepared(await answering());
  const reader = await forSession({ id: "reader", restrictions: { git: "read" } });
  for (const call of READS) expect(await send(reader, call), call[0]).toMatchObject(PASSED);
  for (const call of WRITES) expect(await send(reader, call), call[0]).toEqual(denied("read-only"));
  for (const call of WRITES) expect(await send(await forSession(), call), call[0]).toMatchObject(PASSED);
});

test("the gateway writes only to the repository of its work, and logs in only to registered ones", async () => {
  const { origin, remotes, send } = await prepared(await answering());
  const ended = await remotes.forGateway(origin, async (remote) => {
    for (const call of WRITES) {
      expect(await send(remote, call)).toMatchObject(PASSED);
      for (const other of ["acme/library.git", "acme/other.git"]) expect(await send(remote, call, other)).toEqual(denied("only be read"));
    }
    for (const call of READS) {
      expect(await send(remote, call, "acme/library.git")).toMatchObject(PASSED);
      expect(await send(remote, call, "acme/other.git")).toMatchObject({ status: 200, logins: [undefined] });
    }
    return remote;
  });
  expect(await send(ended, batch("download"))).toEqual(denied("has ended"));
});

test("a session reaches no other repository and no other path, and nothing after its end", async () => {
  const { remotes, forSession, send } = await prepared(await answering());
  const remote = await forSession();
  for (const repository of ["acme/library.git", "acme/shop-docs.git", "acme/Shop.git", "acme/shop.git/inner", "acme"]) {
    expect(await send(remote, batch("download"), repository), repository).toEqual(denied("access to shop only"));
  }
  const others: GitCall[] = [["HEAD"], ["info/refs"], ["git-receive-pack"], ["info/lfs/locks", "{}"]];
  for (const call of others) expect(await send(remote, call), call[0]).toEqual(denied("Only fetch and push"));
  expect(await send(remote, batch("download"), "acme/shop")).toMatchObject(PASSED);
  remotes.end("session");
  expect(await send(remote, batch("download"))).toEqual(denied("has ended"));
});

test("a push reaches the server, and is recorded, only if each ref is exactly the session's branch", async () => {
  const { pushes, forSession, send } = await prepared(await answering());
  const rejected = { status: 200, text: expect.stringContaining("only its own branch"), logins: [] };
  const remote = await forSession();
  for (const ref of ["refs/heads/own2", "refs/heads/own/inner", "refs/heads/other/own", "refs/heads/ow", "refs/tags/own"]) {
    expect(await send(remote, push("refs/heads/own", ref)), ref).toEqual(rejected);
  }
  expect(await send(await forSession({ id: "without", source: null }), push("refs/heads/null"))).toEqual(rejected);
  expect(await send(remote, push("refs/heads/own"))).toMatchObject(PASSED);
  expect(pushes).toEqual(["refs/heads/own"]);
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
