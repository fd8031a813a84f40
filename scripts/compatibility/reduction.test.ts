import { cpSync, statSync } from "node:fs";
import { expect, test } from "vitest";
import { ReducedWorkspaces } from "../../server/sessions/git/reduced-workspaces.ts";
import { SetupFiles } from "../../server/sessions/reduction/setup-files.ts";
import { testWorkspace } from "../../server/sessions/reduction/testing/test-workspace.ts";
import { RELEASED } from "./releases.ts";

test("a workspace that was reduced in format 1 is restored", async () => {
  const { layout, sh } = await testWorkspace();
  sh("mkdir src; echo a > src/a; echo b > src/b; git init -q; git add .; git write-tree; cp -r .git ../checkpoints; rm -r src");
  sh("echo mine > .env");
  cpSync(new URL("reduction-1", RELEASED), layout.session("a"), { recursive: true });
  await new ReducedWorkspaces(layout).restore("acme", { id: "a", source: null });
  await new SetupFiles(layout, "a").during(
    async () => sh("echo example > .env"),
    () => true,
  );
  expect(sh("cat src/* .env")).toBe("b\nmine\n");
  const facts = ["src", "src/b"].map((path) => statSync(`${layout.workspace("a")}/${path}`));
  expect(facts).toMatchObject([{ mode: 0o40700 }, { mode: 0o100600, mtimeMs: 1_700_000_000_000 }]);
});
