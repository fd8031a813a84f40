import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { definition, GATEWAY } from "../../spec/test/gateway-model.ts";
import { ROOT } from "./test/repository-copy.ts";

/* What clients must know although no schema says it: it stands in the words of the spec. */

const words = (text: string | undefined) => (text ?? "").replaceAll("\n", " ");
const described = (type: string) => words(definition(type).description);
const NAMES = /`([^`]+)`/g;

test("INTERNAL says what is kept on a full disk, and not to be sent again", () => {
  const doc = words(GATEWAY.errorCodes.find(({ name }) => name === "INTERNAL")?.doc);
  expect(doc).toMatch(/Nothing was changed, unless .* is kept/);
  expect(doc).toMatch(/SHOULD NOT be sent again/);
});

test("file_changed names the folders that the gateway ignores", () => {
  const source = readFileSync(join(ROOT, "server/files/workspace/ignored-folders.ts"), "utf8");
  const [, folders = ""] = /TOOL_FOLDERS: .* = new Set\(\[(.*)\]\)/.exec(source) ?? [];
  const told = [...described("FileChanged").matchAll(NAMES)].map(([, name]) => name);
  expect(told).toEqual([...(JSON.parse(`[${folders}]`) as string[]), ".gitignore", "files_skipped"]);
  expect(described("GetFileHistory")).toContain("Files that `file_changed` does not report have none.");
});

test("run_turn says that the limit of queued turns also applies to interrupt", () => {
  const doc = words(definition("RunTurn").properties?.["whenBusy"]?.description);
  expect(doc).toContain("`queue` and `interrupt` fail with `QUEUE_FULL` if `queuedTurns` turns are queued");
});
