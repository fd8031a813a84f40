import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { SessionBranches } from "../../server/features/repositories/remotes/session-branches.ts";
import { RELEASED } from "./releases.ts";

test("a session keeps the branches that are stored in format 1", async () => {
  const branches = new SessionBranches(new Layout(fileURLToPath(new URL("branches-1", RELEASED))));
  const found = await Promise.all(["fix/login", "feature/größe", "fix", "main"].map((branch) => branches.has("s", branch)));
  expect(found).toEqual([true, true, false, false]);
});
