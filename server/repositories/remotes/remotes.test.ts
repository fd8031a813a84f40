import { appendFile, mkdir, realpath, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { checkRepositoryFolder } from "../folders/folder-check.ts";
import { listUncommitted } from "../folders/folder-git.ts";
import { folderAuthor, folderHooksPath } from "../folders/user-git.ts";
import { NotInstalledError } from "../hosts/github/app/app-errors.ts";
import type { Remote } from "./remote.ts";
import { committedPaths } from "./remote-paths.ts";
import { Remotes } from "./remotes.ts";
import { type RepositoryFields, RepositoryStore } from "./repository-store.ts";
import { recordPush } from "./session-pushes.ts";

const REGISTRY = { kind: "registry", tenantId: "acme" } as const;
const repository = (id: string): RepositoryFields => ({
  ...{
    id,
    name: id,
    kind: "github",
    location: `https://git.example/acme/${id}.git`,
    credential: null,
    ownLogin: null,
    autoReview: null,
    setupCommand: null,
    copyFiles: null,
  },
  ...{
    runCommand: null,
    branchPattern: null,
    workerLabels: null,
    unneededFilters: null,
    fixCommand: null,
    reviewedSetups: null,
    isTrusted: true,
    acceptedVersions: null,
  },
  ...{ testCommand: null, testPaths: null, testTimeLimitMs: null, createdBy: "ada", createdAt: 1, version: 1 },
});

function prepared() {
  const github = {
    apiUrl: vi.fn(async () => "https://git.example/api/v3"),
    gitToken: vi.fn(async () => "ours"),
    nextGitToken: async () => "next",
  };
  const credential = vi.fn(async (_tenantId: string, name: string) => (name === "TOKEN" ? " stored\n" : null));
  const check = vi.fn(async (_tenantId: string, path: string) => realpath(path));
  const read = async (_tenantId: string, id: string) => (id === "shop" ? { ...repository(id), credential: "changed" } : null);
  const remotes = new Remotes({
    devMode: false,
    layout: new Layout("/data"),
    store: stub({ read }),
    folders: { check },
    github,
    credentials: { find: credential },
  });
  return { remotes, github, credential, check, remote: remotes.of("acme", repository("shop")) };
}

test("a repository has its own credential, else the integration's token if it is at the integration's server", async () => {
  const { remotes, remote, github, credential } = prepared();
  const tokens = async (change: Partial<Remote>) => [
    await remotes.token({ ...remote, ...change }),
    await remotes.nextToken({ ...remote, ...change }, stub({})),
  ];
  expect(await tokens({})).toEqual(["ours", "next"]);
  expect(await tokens({ credential: "TOKEN" })).toEqual(["stored", null]);
  expect(await tokens({ kind: "git" })).toEqual([null, null]);
  for (const server of ["https://other.example", "http://git.example", "https://git.example:8443"]) {
    expect(await tokens({ location: `${server}/acme/shop.git` })).toEqual([null, null]);
  }
  await expect(tokens({ credential: "GONE" })).rejects.toThrow("needs the credential GONE");
  credential.mockRejectedValueOnce(new SealedSecretError("No key."));
  await expect(tokens({ credential: "TOKEN" })).rejects.toMatchObject({ code: "INVALID_STATE" });
  for (const [method, error, isPublic] of [
    [github.gitToken, new GatewayError("INTEGRATION_REFUSED", ""), false],
    [github.gitToken, new NotInstalledError({ owner: "acme", name: "shop" }), true],
    [github.apiUrl, new GatewayError("CONFIG_UNAVAILABLE", ""), false],
    [github.apiUrl, new GatewayError("INTEGRATION_NOT_CONNECTED", ""), true],
  ] as const) {
    method.mockRejectedValue(error);
    expect(await remotes.token(remote).catch((thrown: unknown) => thrown)).toBe(isPublic ? null : error);
  }
});

test("an origin is read again, and keeps the mirror of its session", async () => {
  const { remotes, remote } = prepared();
  expect(await remotes.current(remote)).toEqual({ ...remote, credential: "changed" });
  await expect(remotes.current({ ...remote, id: "gone" })).rejects.toThrow("has been removed");
  expect(await remotes.ofSession("acme", { source: null })).toBeNull();
  const older = await remotes.ofSession("acme", stub({ source: { repositoryId: "shop", mirror: "github-1" } }));
  expect(await remotes.current(older ?? expect.fail())).toMatchObject({ id: "shop", mirror: expect.stringMatching(/mirrors.github-1$/) });
});

test("a folder cannot be used if it is gone, has become a link, or borrows from a forbidden one by way of another", async () => {
  const { remotes, remote, check } = prepared();
  const folder = await createRepository();
  const checked = (location: string) => outcomeOf(() => remotes.checked({ ...remote, kind: "folder", location }));
  check.mockRejectedValueOnce(new GatewayError("NOT_FOUND", "Gone."));
  expect(await checked(folder)).toBe("INVALID_STATE: Gone.");
  check.mockResolvedValueOnce(`${folder}\n`);
  expect(await checked(folder)).toContain("line break");
  check.mockResolvedValueOnce(folder);
  expect(await checked(`${folder}-link`)).toContain("replaced by a link");
  for (const name of ["near/info", "far"]) await mkdir(join(folder, name), { recursive: true });
  await writeFile(join(folder, ".git/objects/info/alternates"), "# comment\n\n../../near\n");
  await writeFile(join(folder, "near/info/alternates"), `${folder}/far\n`);
  expect(await checked(folder)).toBe("passed");
  const access = {
    check: async (_tenantId: string, path: string) =>
      path.endsWith("far") ? Promise.reject(new GatewayError("NOT_FOUND", "")) : realpath(path),
  };
  await expect(checkRepositoryFolder(access, "acme", folder)).rejects.toMatchObject({ code: "FORBIDDEN" });
});

test("each uncommitted file counts once, except those that the user ignores, and a branch comes before a tag", async () => {
  const folder = await createRepository({ a: "a", b: "b" });
  const home = await temporaryFolder();
  const remote: Remote = stub({ kind: "folder", location: folder });
  vi.stubEnv("HOME", home);
  await writeFile(join(home, ".gitconfig"), `[core]\nexcludesFile = ${home}/rules\n`);
  await writeFile(join(home, "rules"), "*.swp\n");
  await sh(folder, "git tag main; git mv b c; git commit -qm c; git rm -q --cached a; git mv c d; mkdir new; touch new/1 new/2 x.swp");
  const { signal } = new AbortController();
  expect(await listUncommitted(folder, signal)).toEqual(["a", "c", "d", "new/1", "new/2"]);
  expect(await listUncommitted(join(folder, ".git"), signal)).toBeNull();
  expect(await committedPaths(remote, "main")).toEqual(["a", "c"]);
  await writeFile(join(folder, ".git/HEAD"), "ref: refs/heads/unborn\n");
  expect(await committedPaths(remote, undefined)).toEqual([]);
});

test("the author of a folder needs a name and an address, and its hooks must be in a subfolder", async () => {
  const folder = await temporaryFolder();
  const settings = join(folder, "settings");
  vi.stubEnv("GIT_CONFIG_GLOBAL", settings);
  const authors: unknown[] = [];
  for (const user of ["name = Ada", "email = ada@example.com", "name ="]) {
    await appendFile(settings, `[user]\n${user}\n`);
    authors.push(await folderAuthor(folder));
  }
  expect(authors).toEqual([null, { name: "Ada", email: "ada@example.com" }, null]);
  for (const [path, expected] of [
    [".", null],
    ["../hooks", null],
    [`${folder}/..a/b`, "..a/b"],
  ] as const) {
    await writeFile(settings, `[core]\nhooksPath = ${path}\n`);
    expect(await folderHooksPath(folder), path).toBe(expected);
  }
});

test("repositories are listed newest first, changed only in the version that was read, and limited in number", async () => {
  const { storage } = await openTestStorage();
  const store = new RepositoryStore(storage);
  const insert = (id: string) => store.insert("acme", repository(id), BY_GATEWAY, []);
  for (const id of "abc") await insert(id);
  const page = async (before: number, limit: number) => (await store.list("acme", before, limit)).map(({ id }) => id).join("");
  expect([await page(9, 2), await page((await store.read("acme", "b"))?.number ?? 0, 2)]).toEqual(["cb", "a"]);
  const changed = { ...repository("a"), name: "New", testPaths: ["x"] };
  await store.update("acme", repository("a"), changed, BY_GATEWAY);
  await expect(store.update("acme", repository("a"), changed, BY_GATEWAY)).rejects.toThrow();
  await expect(store.delete("acme", repository("a"), BY_GATEWAY)).rejects.toThrow();
  const rule = "INSERT INTO permission_rules VALUES (NULL, ?, 'ada', ?, '', 'claude', 'prefix', 'make', 1)";
  await storage.transact(
    REGISTRY,
    ["a", "b"].map((id) => ({ sql: rule, params: [id, id] })),
  );
  await store.delete("acme", repository("b"), BY_GATEWAY);
  expect(await storage.query(REGISTRY, "SELECT id FROM permission_rules", [])).toEqual([{ id: "a" }]);
  expect(await store.all("acme")).toMatchObject([repository("c"), { ...changed, version: 2 }]);
  await expect(store.insert("acme", { ...repository("c"), id: "other" }, BY_GATEWAY, [])).rejects.toThrow();
  const sql = "INSERT INTO repositories (id, name, kind, location, created_by, created_at, version) VALUES (?, '', 'git', ?, 'ada', 1, 1)";
  await storage.transact(
    REGISTRY,
    Array.from({ length: LIMITS.repositories - 3 }, (_, index) => ({ sql, params: [`r${index}`, `l${index}`] })),
  );
  await insert("last");
  await expect(insert("more")).rejects.toThrow();
  expect(await store.all("acme")).toHaveLength(LIMITS.repositories);
});

test("a push is kept for four days, for the session that has made it last", async () => {
  const { storage } = await openTestStorage();
  const push = async (sessionId: string, now: number, ...refs: string[]) => {
    await storage.transact(
      REGISTRY,
      recordPush(
        sessionId,
        refs.map((ref) => ({ ref, commit: "c", previous: "b", isCreation: false })),
        now,
      ),
    );
    const rows = await storage.query<{ session_id: string }>(REGISTRY, "SELECT session_id FROM session_pushes ORDER BY ref", []);
    return rows.map((row) => row.session_id);
  };
  const kept = 4 * 86_400_000;
  expect(await push("one", 0, "a", "b", "b")).toEqual(["one", "one"]);
  expect(await push("two", kept, "b")).toEqual(["one", "two"]);
  expect(await push("three", kept + 1, "c")).toEqual(["two", "three"]);
});
