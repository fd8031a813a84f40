import { mkdir, realpath, symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { memberWithout, outcomeOf } from "../core/request/testing/access-checks.ts";
import { TransferClient } from "../features/import-export/testing/transfer-client.ts";
import { AccessTenant } from "../test/fixtures/access-tenant.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { fileReader } from "./uploads/file-privacy.ts";
import { projectFolder } from "./workspace/project-folder.ts";

test("deleting, listing and restoring the deleted files of others needs file:manage", async () => {
  const tenant = await AccessTenant.open();
  const id = await new TransferClient(tenant.gateway, "acme~eve").upload("text", "a.txt");
  await tenant.expectNeeds(["file:manage"], ["GET uploads?all=true"], "files");
  await tenant.expectNeeds(["file:manage"], [`DELETE files/${id}`], "files");
  const deleted = async (user: string) => (await tenant.ok(user, "GET files?deleted=true")).items.length;
  await tenant.limitBob("file:manage");
  expect([await deleted("bob"), await deleted("eve"), await deleted("ada")]).toEqual([0, 1, 1]);
  await tenant.expectNeeds(["file:manage"], [`POST files/${id}/restore`], "files");
  await tenant.expectNeeds(["file:manage"], [`DELETE files/${id}?permanent=true`], "files");
});

test("a user reads their own archives only as far as they may read the content", () => {
  const callers = [memberWithout(), memberWithout("credential:read"), memberWithout("session:read")];
  expect(callers.map((caller) => fileReader(caller).upTo)).toEqual(["tenant", "sessions", "none"]);
});

test("a project folder is not used after it has left the roots, or through a link", async () => {
  const top = await realpath(await temporaryFolder());
  await mkdir(join(top, "real"));
  await symlink(join(top, "real"), join(top, "link"));
  const use = (path: string, isProjectDenied = false) =>
    outcomeOf(() => projectFolder({ inPlaceFolder: join(top, path), isProjectDenied }));
  expect([await use("real"), await use("real/missing")]).toEqual(["passed", "passed"]);
  expect(await use("real", true)).toMatch(/^FORBIDDEN: .*REPOSITORY_ROOTS/);
  for (const path of ["link", "link/missing"]) expect(await use(path)).toMatch(/^FORBIDDEN: .*has a link/);
});
