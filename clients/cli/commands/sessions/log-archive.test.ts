import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { entriesOf } from "../../../../server/features/import-export/testing/archives.ts";
import { withImportFile } from "./log-archive.ts";

const ID = "0a1b2c3d-1111-4222-8333-444455556666";

test("only the logs of a folder are packed, and a single log takes its sub-agents along", async () => {
  const home = await mkdtemp(join(tmpdir(), "diminuendo-"));
  onTestFinished(() => rm(home, { recursive: true }));
  const folder = join(home, ".claude");
  const logs = [`${ID}.jsonl`, `${ID}/subagents/agent-a1.jsonl`];
  for (const name of [...logs, ".credentials.json", "history.jsonl", "other/settings.json"]) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), "{}");
  }
  await symlink(".credentials.json", join(folder, "agent-link.jsonl"));
  const packed = (path: string) => withImportFile(path, async (archive) => Object.keys(await entriesOf(await readFile(archive))).sort());
  expect(await packed(folder)).toEqual(logs.map((name) => `.claude/${name}`));
  expect(await packed(join(folder, `${ID}.jsonl`))).toEqual(logs);
  await expect(packed(join(folder, "other"))).rejects.toThrow("has no logs");
});
