import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { SessionBranches } from "../../server/repositories/remotes/session-branches.ts";
import { RELEASED } from "./releases.ts";

test.each([1, 2])("a session keeps the branches that are stored in format %i", async (format) => {
  const branches = new SessionBranches(new Layout(fileURLToPath(new URL(`branches-${format}`, RELEASED))), async () => {});
  const found = await Promise.all(["fix/login", "feature/größe", "fix", "main"].map((branch) => branches.hasCreated("s", branch)));
  expect(found).toEqual([true, true, false, false]);
});
