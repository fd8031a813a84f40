import { expect, test, vi } from "vitest";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { createRepository, GitServer, registerRepository } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { stampOfFolder } from "../folders/folder-check.ts";
import { newSettings } from "../registration.ts";
import { CheckedRepositories } from "./checked-repositories.ts";

const REGISTRY = { kind: "registry", tenantId: "acme" } as const;
const COMMANDS = { setupCommand: "make", runCommand: "make run", testCommand: "make test" };
const CONSENT = {
  ...COMMANDS,
  copyFiles: [".env"],
  ownLogin: { remote: "a", location: "a" },
  acceptedVersions: ["1"],
  reviewedSetups: ["2"],
};
const EMPTY = "rm -rf .git ./*; git init -qb main";
const OTHER = `${EMPTY}; echo other > other; git add .; git commit -qm Other`;
const FETCH = "git fetch -q ../copy; git reset -q --hard FETCH_HEAD";
const AMEND = "git commit -q --amend --reset-author -m Amended";
const PRUNE = "git reflog expire --expire=now --all; git gc -q --prune=now";

/** Stores a folder with consent and a permission rule, as a release did that knew no projects, and reads it once. */
async function register(preparation: string) {
  const [location, { storage }] = [await createRepository(), await openTestStorage()];
  await sh(location, `git clone -q . ../copy; ${preparation}`);
  const hostGrants = { deleteOfRepository: vi.fn(async () => undefined) };
  const check = vi.fn(async (_: string, path: string) => path);
  const store = new CheckedRepositories({ storage, hostGrants, folders: { check }, outdateAgents: vi.fn() });
  const fields = { id: "shop", kind: "folder", location, createdBy: "ada", createdAt: 1, version: 1 } as const;
  const rule = `INSERT INTO permission_rules (id, user_id, repository_id, repository_name, agent_type, scope, pattern, created_at)
    VALUES ('rule', 'ada', 'shop', 'shop', 'claude', 'command', 'make', 1)`;
  await store.insert("acme", { ...newSettings({}, location), ...CONSENT, ...fields }, BY_GATEWAY, [{ sql: rule, params: [] }]);
  const after = async (command: string) => {
    await sh(location, command);
    const repository = await store.read("acme", "shop");
    const rules = await storage.query(REGISTRY, "SELECT 1 FROM permission_rules WHERE user_id = ?", ["ada"]);
    return { ...repository, rules: rules.length, keepsHosts: hostGrants.deleteOfRepository.mock.calls.length === 0 };
  };
  await after("true");
  return Object.assign(after, { store, location, check });
}

test.each([
  ["cloned again", "true", [`${EMPTY}; ${FETCH}`]],
  ["cloned again, and read meanwhile", "true", [`${EMPTY}; git remote add origin ../copy`, FETCH]],
  ["missing for a while", "true", ["mv .git ../away", "mv ../away .git"]],
  ["amended, and pruned later", "true", [AMEND, PRUNE]],
  ["on a branch without history", "true", ["git checkout -q --orphan pages"]],
  ["given its first commit", EMPTY, ["touch a; git add a; git commit -qm First"]],
])("a project that is %s keeps its consent", async (_name, preparation, commands) => {
  const after = await register(preparation);
  for (const command of commands) await after(command);
  expect(await after("true")).toMatchObject({ ...CONSENT, isTrusted: true, rules: 1, keepsHosts: true, version: 1 });
});

test.each([
  ["another project", "true", OTHER],
  ["an empty project", "true", EMPTY],
  ["the successor of an empty project", EMPTY, `mv .git ../away; ${OTHER}`],
])("%s in the folder has no consent", async (_name, preparation, command) => {
  const none = Object.fromEntries(Object.keys(CONSENT).map((name) => [name, null]));
  const after = await register(preparation);
  const expected = { ...none, isTrusted: false, project: { hasPredecessor: true }, rules: 0, keepsHosts: false, version: 2 };
  expect([await after(command), await after("true")]).toMatchObject([expected, expected]);
});

test("the readers who come after a change of the folder share one check", async () => {
  const { store, location, check } = await register("true");
  await sh(location, "git commit -q --allow-empty -m Later");
  await expect.poll(() => stampOfFolder(location)).not.toBeNull();
  check.mockClear();
  await Promise.all([1, 2, 3].map(() => store.read("acme", "shop")));
  expect(check.mock.calls.filter(([, path]) => path === location)).toHaveLength(1);
});

test("a clone in progress has no consent yet", async () => {
  const after = await register("true");
  expect(await after(`${EMPTY}; git remote add origin ../copy`)).toMatchObject({ isTrusted: false, setupCommand: null });
});

test.each(["folder", "git"] as const)("consent follows a %s to a new location only with the same project", async (kind) => {
  const [gateway, server] = [await useGateway(), await GitServer.start()];
  const urls = [await server.add("acme/shop"), await server.add("acme/moved"), await server.add("acme/other")];
  const folders = [await createRepository(), await createRepository(), await createRepository({ other: "" })];
  await sh(folders[1] ?? "", `${EMPTY}; git pull -q ${folders[0]} main; git commit -q --allow-empty -m Later`);
  for (const [index, name] of ["shop", "moved", "other"].entries()) {
    await sh(folders[index] ?? "", `git push -qf ${server.pathOf(`acme/${name}`)} main`);
  }
  const [location = "", moved, other] = kind === "folder" ? folders : urls;
  const { id } = await registerRepository(gateway, { kind, location, ...COMMANDS });
  const change = async (body: object) => (await gateway.request("PATCH", `/api/v1/repositories/${id}`, { body })).json();
  expect(await change({ location: moved })).toMatchObject({ ...COMMANDS, isTrusted: true });
  const changed = await change({ location: other, testCommand: "npm test" });
  expect(changed).toMatchObject({ isTrusted: false, testCommand: "npm test" });
  expect(changed).not.toHaveProperty("setupCommand");
  await change({ isTrusted: true });
  expect(await change({})).toMatchObject({ isTrusted: true });
});
