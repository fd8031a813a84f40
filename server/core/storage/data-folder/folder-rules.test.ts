import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { expect, test } from "vitest";
import { copyFiles, reportLeft } from "../../../cluster/move/copy-files.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { hasRule, unruledEntries } from "../testing/unruled-entries.ts";
import { Layout } from "./layout.ts";
import { removeSessionFiles } from "./remove-tree.ts";

const SERVER = join(import.meta.dirname, "../../..");
/** A literal name that is joined to the data folder, or to the folder of a session or tenant. */
const JOINED =
  /(?:join|resolve)\([\w.#]*(?:[dD]ataDir|filesDir|ayout\.(?:root|files|(session|tenant)(?:Data|Files)?\([\w.#]+\))), ["`]([^"`]+)/g;

test("every path of the layout is in a rule", () => {
  const layout = new Layout("/data");
  const members = Object.getOwnPropertyNames(Layout.prototype).filter((name) => name !== "constructor");
  const paths = members.flatMap((name): unknown => {
    const member: unknown = Reflect.get(layout, name);
    return typeof member === "function" ? member.call(layout, "a", "b", "c") : member;
  });
  const stored = paths.filter((path) => typeof path === "string").map((path) => relative(layout.root, path));
  expect(stored).toContain("sign-ins");
  expect([...stored, "sessions/a/unknown/file"].filter((path) => !hasRule(path))).toEqual(["sessions/a/unknown/file"]);
});

test("every path that the code of a single gateway adds to the layout is in a rule", () => {
  const sources = globSync("**/*.ts", { cwd: SERVER, exclude: (path) => /(^|\/)(cluster|dist|test|testing)$/.test(path) });
  const stored = sources
    .filter((file) => !file.endsWith(".test.ts"))
    .flatMap((file) => [...readFileSync(join(SERVER, file), "utf8").matchAll(JOINED)])
    .map(([, owner, name = ""]) => (owner === undefined ? name : `${owner}s/a/${name}`));
  expect(stored).toEqual(expect.arrayContaining(["audiences.json", "sessions/a/delivery"]));
  // Commands look for this file to recognize the folder of a cluster's gateway.
  expect(stored.filter((path) => !hasRule(path) && path !== "gateway-id")).toEqual([]);
});

test("every file that a gateway has written is in a rule", async () => {
  const gateway = await startTestGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await client.runTurn(sessionId, "Hello");
  await gateway.close();
  writeFileSync(join(gateway.dataDir, "tenants/dev/unknown"), "");
  expect(unruledEntries(gateway.dataDir)).toEqual(["tenants/dev/unknown"]);
});

test("with the link workspaces, only new sessions have their workspace there, and it is removed with them", async () => {
  const [root, elsewhere] = [await folderWith(["sessions/old/workspace/file"]), await folderWith(["new/file"])];
  symlinkSync(elsewhere, join(root, "workspaces"));
  const layout = new Layout(root);
  expect(["old", "new"].map((id) => layout.workspace(id))).toEqual([join(root, "sessions/old/workspace"), join(elsewhere, "new")]);
  await removeSessionFiles(layout, "new");
  expect([existsSync(join(elsewhere, "new")), existsSync(layout.workspace("old"))]).toEqual([false, true]);
});

async function folderWith(paths: readonly string[]): Promise<string> {
  const folder = await temporaryFolder();
  for (const path of paths) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), path);
  }
  return folder;
}

function filesIn(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => relative(folder, join(parentPath, name))).sort();
}

test("a move copies files and keys, and names what the operator has to transfer", async () => {
  const moved = ["audiences.json", "encryption-keys", "sessions/a/workspace/session.db", "sign-ins/b@1/c", "tenants/a/sign-ins/b/c"];
  const left = ["caches/a", "identity/identity.db", "sessions/a/session.db", "tenants/a/search.db-journal", "agents.json", "notes"];
  const [from, to] = [await folderWith([...moved, ...left]), await temporaryFolder()];
  const lines: string[] = [];
  await copyFiles(from, to);
  await reportLeft(from, (line) => lines.push(line));
  expect(filesIn(to)).toEqual(moved);
  expect(lines).toEqual([expect.stringContaining("Not moved: agents.json, notes.")]);
  await copyFiles(to, to);
  expect(filesIn(to)).toEqual(moved);
});

test("a move copies a part that the operator has linked to another disk, and fails if that disk is missing", async () => {
  const [from, disk, to] = [await folderWith(["tenants/a/registry.db"]), await folderWith(["upload"]), await temporaryFolder()];
  symlinkSync(disk, join(from, "tenants/a/objects"));
  await copyFiles(from, to);
  rmSync(disk, { recursive: true });
  expect(filesIn(to)).toEqual(["tenants/a/objects/upload"]);
  await expect(copyFiles(from, to)).rejects.toThrow("tenants/a/objects cannot be copied (ENOENT).");
});
