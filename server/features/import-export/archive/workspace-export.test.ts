import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { visitWorkspace } from "./workspace-export.ts";

test("a workspace that cannot be listed is reported, and a missing one is not", async () => {
  const workspace = join(await temporaryFolder(), "workspace");
  const leftOut = vi.fn();
  const visit = () => visitWorkspace(workspace, { isSkipped: () => false, prefix: "", maxFileBytes: 1 }, stub({ leftOut }));
  visit();
  expect(leftOut).not.toHaveBeenCalled();
  // Permissions would not stop root.
  await writeFile(workspace, "");
  visit();
  expect(leftOut).toHaveBeenCalledWith("", "The folder cannot be read.");
});
