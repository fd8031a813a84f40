import { execFileSync } from "node:child_process";
import { mkdir, readdir, realpath, rename, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { commitFiles, createRepository, GitServer, git, registerRepository } from "../test/fixtures/git-repository.ts";
import { useGateway } from "../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { startTestGateway, type TestGateway } from "../test/fixtures/test-gateway.ts";

function callerOf(gateway: TestGateway, token?: string) {
  return async (method: string, path: string, body?: object): Promise<Record<string, unknown>> => {
    const response = await gateway.request(method, `/api/v1/${path}`, { body, ...(token && { token }) });
    return response.status === 204 ? {} : ((await response.json()) as Record<string, unknown>);
  };
}

const contentOf = (folder: string) => execFileSync("tar", ["-cf", "-", "-C", folder, "."], { maxBuffer: 2 ** 26 });

test("a folder is mirrored and read without a change to it, and none of its programs runs", async () => {
  const gateway = await useGateway();
  const call = callerOf(gateway);
  const folder = await createRepository({ "a.txt": "one", ".gitattributes": "* filter=mark\n" });
  const mark = `touch ${join(folder, "ran")}; cat`;
  await writeFile(join(folder, "new file"), "");
  for (const key of ["filter.mark.clean", "core.fsmonitor"]) await git(folder, "config", key, mark);
  await git(folder, "config", "filter.mark.required", "true");
  await utimes(join(folder, "a.txt"), 1, 1);
  const before = contentOf(folder);
  const { id } = await registerRepository(gateway, { kind: "folder", location: `${folder}/` });
  expect(await call("GET", `repositories/${id}/branches`)).toMatchObject({ items: [{ name: "main" }] });
  const expected = {
    name: "project",
    location: folder,
    state: "ready",
    defaultBranch: "main",
    uncommittedFiles: 1,
    uncommittedPaths: [expect.any(String)],
  };
  expect(await call("GET", `repositories/${id}`)).toMatchObject(expected);
  expect(contentOf(folder).equals(before)).toBe(true);
  expect(await call("POST", "repositories", { kind: "folder", location: folder })).toMatchObject({ code: "CONFLICT" });

  await rename(folder, `${folder}-moved`);
  expect(await call("GET", `repositories/${id}`)).toMatchObject({ state: "failed", message: expect.stringContaining("does not exist") });
  expect(await call("GET", "repositories")).toMatchObject({ items: [{ state: "failed" }] });
  expect(await call("PATCH", `repositories/${id}`, { kind: "folder", location: folder, name: "Shop" })).toMatchObject({ name: "Shop" });
  await rename(`${folder}-moved`, folder);
  await git(folder, "branch", "-m", "größe");
  expect(await call("GET", `repositories/${id}`)).toMatchObject({ state: "ready", defaultBranch: "größe" });

  await rename(folder, `${folder}-moved`);
  const moved = await call("PATCH", `repositories/${id}`, { location: `${folder}-moved/` });
  expect(moved).toMatchObject({ name: "Shop", location: `${folder}-moved`, state: "ready" });
});

test("unusual folders work, or are rejected with the cause", async () => {
  const gateway = await useGateway();
  const call = callerOf(gateway);
  const folder = await createRepository({ "src/a.txt": "one" });
  await commitFiles(folder, {});
  const script = `git -C project config uploadpack.allowFilter true; git -C project worktree add -q ../linked; mkdir plain
    git clone -q --bare project bare.git; git init -q -b trunk empty; git init -q --object-format=sha256 modern
    git clone -q project detached; git -C detached checkout -q --detach
    git clone -q --no-local --depth 1 project shallow; git clone -q --no-local --no-checkout --filter=blob:none project partial`;
  execFileSync("sh", ["-ec", script], { cwd: dirname(folder) });
  const register = (name: string) => call("POST", "repositories", { kind: "folder", location: join(dirname(folder), name) });
  for (const [name, defaultBranch] of Object.entries({ linked: "linked", "bare.git": "main", empty: "trunk", detached: "main" })) {
    const { id } = await register(name);
    await call("GET", `repositories/${id}/branches`);
    expect(await call("GET", `repositories/${id}`), name).toMatchObject({ state: "ready", defaultBranch });
  }
  const causes = { "project/src": "top folder", plain: "git init", modern: "SHA-256", shallow: "--unshallow", partial: "partial clone" };
  for (const [name, cause] of Object.entries(causes)) {
    expect(JSON.stringify(await register(name)), name).toMatch(new RegExp(`(?=.*INVALID_MESSAGE).*${cause}`));
  }

  // The result of a check holds only while the repository stays the same.
  await git(folder, "config", "include.path", "../src/a.txt");
  await writeFile(join(folder, "src/a.txt"), "");
  const { id } = await register("project");
  expect(await call("GET", `repositories/${id}/branches`)).toHaveProperty("items");
  const promisor = "echo '[remote \"a\"] promisor' > ../src/a.txt";
  const changes = { [promisor]: "partial clone", ": > shallow": "--unshallow", ": > HEAD": "git init" };
  for (const [change, cause] of Object.entries(changes)) {
    execFileSync("sh", ["-ec", change], { cwd: join(folder, ".git") });
    expect(await call("GET", `repositories/${id}/branches`), change).toMatchObject({
      code: "INVALID_STATE",
      detail: expect.stringContaining(cause),
    });
  }
});

test("a tenant uses only folders below its roots, wherever links lead, and never the gateway's data", async () => {
  const [own, foreign] = [await createRepository(), await createRepository()];
  const root = dirname(own);
  const dataDir = join(root, "service", "data");
  await mkdir(dataDir, { recursive: true });
  await symlink(foreign, join(root, "link"));
  await git(foreign, "worktree", "add", "-q", join(root, "linked"));
  await git(root, "clone", "-q", "--shared", foreign, "borrower");
  const gateway = await startTestGateway({ dataDir, withTokens: true, env: { REPOSITORY_ROOTS: `acme=${root}` } });
  const [acme, globex] = [callerOf(gateway, "acme~ada"), callerOf(gateway, "globex~eve")];
  const forbidden = ["link", "link/missing", "linked", "borrower", "service", "service/data", "..", "../missing"];
  for (const location of [foreign, ...forbidden.map((name) => `${root}/${name}`)]) {
    expect(await acme("POST", "repositories", { kind: "folder", location }), location).toMatchObject({ code: "FORBIDDEN" });
  }
  expect(await globex("POST", "repositories", { kind: "folder", location: own })).toMatchObject({ code: "FORBIDDEN" });
  expect(await globex("GET", "folders")).toMatchObject({ items: [] });
  expect(await globex("GET", `folders?path=${root}`)).toMatchObject({ code: "FORBIDDEN" });
  expect(await acme("GET", "folders")).toMatchObject({ items: [{ path: root, isRepository: false }] });
  expect((await acme("GET", `folders?path=${root}`))["items"]).toEqual(
    ["borrower", "linked", "project", "service"].map((name) => ({ path: join(root, name), isRepository: name !== "service" })),
  );

  await writeFile(join(own, ".git/commondir"), ".");
  const { id } = await acme("POST", "repositories", { kind: "folder", location: own });
  expect(await acme("GET", `repositories/${id}/branches`)).toHaveProperty("items");
  await writeFile(join(own, ".git/commondir"), join(foreign, ".git"));
  expect(await acme("GET", `repositories/${id}/branches`)).toMatchObject({ code: "FORBIDDEN" });
  expect(await acme("PATCH", `repositories/${id}`, { location: foreign })).toMatchObject({ code: "FORBIDDEN" });
  await rm(own, { recursive: true });
  await symlink(foreign, own);
  expect(await acme("GET", `repositories/${id}/branches`)).toMatchObject({ code: "FORBIDDEN" });
  await acme("DELETE", `repositories/${id}`);
  expect(await readdir(join(await realpath(dataDir), "tenants/acme/mirrors"))).toEqual([]);
});

test("a private repository fails with the cause until it has a credential", async () => {
  const gateway = await useGateway();
  const call = callerOf(gateway);
  const server = await GitServer.start({ password: "s3cr3t-of-the-server" });
  const location = await server.add("acme/web/shop");
  for (const wrong of [location.replace("//", "//ada:s3cr3t@"), "git@git.invalid:acme/shop.git", `file://${await temporaryFolder()}`]) {
    const problem = await call("POST", "repositories", { kind: "gitlab", location: wrong });
    expect(problem, wrong).toMatchObject({ code: "INVALID_MESSAGE" });
    expect(JSON.stringify(problem)).not.toContain("s3cr3t");
  }
  const { id } = await registerRepository(gateway, { kind: "gitlab", location: location.replace(/\.git$/, "") });
  expect(await call("GET", `repositories/${id}/branches`)).toMatchObject({ code: "INVALID_STATE" });
  expect(await call("GET", `repositories/${id}`)).toMatchObject({
    state: "failed",
    message: expect.stringContaining("needs a credential"),
  });
  expect(await call("PATCH", `repositories/${id}`, { credential: "TOKEN" })).toMatchObject({ code: "NOT_FOUND" });
  await call("PUT", "credentials/TOKEN", { value: "s3cr3t-of-the-server" });
  await call("PATCH", `repositories/${id}`, { credential: "TOKEN" });
  expect(await call("GET", "credentials/TOKEN")).toMatchObject({ usedBy: [`repositories/${id}`] });
  await call("POST", "projects", { name: "Shop", source: { repositoryId: id } });
  expect(await call("DELETE", `repositories/${id}`)).toMatchObject({ code: "CONFLICT", detail: expect.stringContaining('project "Shop"') });
  expect(await call("GET", `repositories/${id}/branches`)).toMatchObject({ items: [{ name: "main" }] });
});

test("files are found in the branch, or among the working files, that a new session would get", async () => {
  const gateway = await useGateway();
  const folder = await createRepository({ "old.js": "", ".gitignore": "*.log\n" });
  await git(folder, "tag", "v1");
  await commitFiles(folder, { "src/größe.js": "" });
  await rm(join(folder, "old.js"));
  for (const name of ["new one.js", "js.log"]) await writeFile(join(folder, name), "");
  const { id } = await registerRepository(gateway, { kind: "folder", location: folder });
  const find = (more: string) => callerOf(gateway)("GET", `repositories/${id}/files/matches?query=js${more}`);
  expect(await find("")).toEqual({ paths: ["old.js", "src/größe.js"] });
  expect(await find("&ref=v1")).toEqual({ paths: ["old.js"] });
  expect(await find("&includeUncommitted=true")).toEqual({ paths: ["new one.js", "src/größe.js"] });
  expect(await find("&ref=main@{1}")).toMatchObject({ code: "NOT_FOUND" });
  expect(await find("&ref=v1&includeUncommitted=true")).toMatchObject({ code: "INVALID_MESSAGE" });
});
