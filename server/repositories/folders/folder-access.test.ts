import { mkdir, realpath, symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { memberWithout, outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { FolderAccess } from "./folder-access.ts";
import { FoldersOperations } from "./folders-operations.ts";

const [PASSED, OUTSIDE, IN_DATA, HAS_DATA] = [
  /^passed/,
  /^FORBIDDEN: .*REPOSITORY_ROOTS/,
  /^FORBIDDEN: .*part of/,
  /^FORBIDDEN: .*contains/,
];

/** The root `a` is of `acme`, `b` of another tenant, and `all` of everybody. The gateway's data is in `a/service/data`. */
async function prepared(devMode = false) {
  const top = await realpath(await temporaryFolder());
  const at = (path: string) => `${top}/${path}`;
  for (const path of ["a/service/data/inner", "a/service/data2", "a/serv", "ab", "b", "all"]) await mkdir(at(path), { recursive: true });
  await symlink(at("ab"), at("a/out"));
  await symlink(at("a/serv"), at("in"));
  const repositoryRoots = Object.entries({ a: "acme", b: "globex", all: null }).map(([path, tenantId]) => ({ path: at(path), tenantId }));
  return { at, access: new FolderAccess({ devMode, repositoryRoots, dataFolders: [at("a/service/data")], isCluster: false }) };
}

test("a tenant uses the folders within its roots, and none that only begins like one", async () => {
  const { at, access } = await prepared();
  const outcomes = {
    ...{ all: PASSED, "a/serv": PASSED, "a/service/data2": PASSED, in: PASSED, "a/missing": /^NOT_FOUND/ },
    ...{ ab: OUTSIDE, "ab/missing": OUTSIDE, b: OUTSIDE, "a/..": OUTSIDE, "a/../ab": OUTSIDE, "a/out": OUTSIDE, "a/out/missing": OUTSIDE },
    ...{ "a/service/data": IN_DATA, "a/service/data/inner": IN_DATA, "a/service/data/missing": IN_DATA, "a/service": HAS_DATA },
  };
  for (const [path, outcome] of Object.entries(outcomes)) {
    expect(await outcomeOf(() => access.check("acme", at(path))), path).toMatch(outcome);
    expect(await access.permits("acme", at(path)), path).toBe(outcome !== OUTSIDE && outcome !== IN_DATA);
  }
  expect(await access.check("acme", at("in"))).toBe(at("a/serv"));
  expect(await outcomeOf(() => access.check("acme", "."))).toMatch(/^NOT_FOUND: .*absolute/);
});

test("development mode permits every folder but the gateway's data", async () => {
  const { at, access } = await prepared(true);
  for (const [path, outcome] of Object.entries({ ab: PASSED, "a/service/data": IN_DATA, a: HAS_DATA })) {
    expect(await outcomeOf(() => access.check("acme", at(path))), path).toMatch(outcome);
  }
});

test("a list has no link that leaves the roots, and a folder that cannot be read has no list", async () => {
  const { at, access } = await prepared();
  const list = (given: FolderAccess, path: string) =>
    new FoldersOperations(given).list(stub({ path, limit: 10 }), stub({ membership: memberWithout() }));
  expect((await list(access, at("a"))).body.items.map(({ path }) => path)).toEqual([at("a/serv"), at("a/service")]);
  expect(await outcomeOf(() => list(access, at("ab")))).toMatch(OUTSIDE);
  // File modes do not stop root.
  const vanishing = stub({ checkVisible: async () => join(at("a"), "missing") });
  expect(await outcomeOf(() => list(vanishing, at("a")))).toMatch(/^FORBIDDEN: .*may not read/);
});
