import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { backupOf, restored } from "../../app/commands/backup/testing/backup-commands.ts";
import { copyFiles } from "../../cluster/move/copy-files.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { entriesOf } from "../../features/import-export/testing/archives.ts";
import { TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { SetupFiles } from "./setup-files.ts";
import { writeSetup } from "./setup-record.ts";

const KEPT = [".cache/notes", "tracked/node_modules/a"];
const FILES = [...KEPT, "größe/node_modules/a", "target/CACHEDIR.TAG", ".git/.cache/a"];

async function setUp(layout: Layout, id: string) {
  const cwd = layout.workspace(id);
  const sh = (script: string) => execFileSync("sh", ["-ec", script], { cwd });
  const create = (paths: string[]) => sh(`for path in ${paths.join(" ")}; do mkdir -p $(dirname $path); echo a > $path; done`);
  for (const folder of [cwd, join(layout.home(id), ".npm/_cacache")]) mkdirSync(folder, { recursive: true });
  sh("git init -q; printf 'target\\nnode_modules\\n' > .gitignore");
  const install = async () => create(FILES.filter((path) => path.includes("node_modules")));
  await new SetupFiles(layout, id).during(install, () => true);
  await writeSetup(layout, id, { command: "true", report: "" });
  create(FILES.filter((path) => !path.includes("node_modules")));
  sh("git add -f tracked");
}

function expectOmitted(copy: Layout, id: string) {
  expect(FILES.filter((path) => existsSync(join(copy.workspace(id), path)))).toEqual(KEPT);
  expect([".npm", ".npm/_cacache"].filter((path) => existsSync(join(copy.home(id), path)))).toEqual([".npm"]);
  expect(JSON.parse(readFileSync(copy.setupFiles(id), "utf8"))).toHaveProperty("isDue", true);
}

test("an export and a backup omit what can be rebuilt, and keep tracked files and an untracked .cache", async () => {
  const gateway = await startTestGateway();
  const sessionId = await (await gateway.connect()).createSession();
  await setUp(new Layout(gateway.dataDir), sessionId);
  const entries = await entriesOf((await new TransferClient(gateway).export({ what: "session", sessionId })).archive);
  expect(FILES.filter((path) => `sessions/${sessionId}/workspace/${path}` in entries)).toEqual(KEPT);
  const { file } = await backupOf(gateway.dataDir);
  expectOmitted(new Layout((await restored(file)).dataDir), sessionId);
});

test.each(["sessions/a/workspace", "workspaces/a"])("a move omits the same of %s, also after an earlier attempt", async (workspace) => {
  const [from, to] = [await temporaryFolder(), await temporaryFolder()];
  mkdirSync(join(from, workspace), { recursive: true });
  mkdirSync(join(to, workspace, "größe/node_modules/a"), { recursive: true });
  await setUp(new Layout(from), "a");
  await copyFiles(from, to);
  expectOmitted(new Layout(to), "a");
  await copyFiles(from, from);
  expect(FILES.filter((path) => existsSync(join(from, workspace, path)))).toEqual(FILES);
});
