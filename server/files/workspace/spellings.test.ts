import { readdirSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { foldCase, Spellings } from "./spellings.ts";

const filesIn = (folder: string) => readdirSync(folder, { recursive: true, encoding: "utf8" }).sort();

// Entries are found in any case, as on macOS.
vi.mock(import("./workspace.ts"), async (importOriginal) => {
  const real = await importOriginal();
  const statWorkspaceEntry: typeof real.statWorkspaceEntry = (workspace, path) => {
    const stored = filesIn(workspace).find((one) => one.toLowerCase() === path.replace(/^\//, "").toLowerCase());
    return real.statWorkspaceEntry(workspace, stored ?? path);
  };
  return { ...real, statWorkspaceEntry };
});

test("after a rename that changes only the case, the former path leads to the stored one, and can be restored", async () => {
  const workspace = await temporaryFolder();
  await mkdir(join(workspace, "Src"));
  await writeFile(join(workspace, "Src/Button.ts"), "");
  const spellings = new Spellings(workspace);
  expect([await spellings.of("src/button.ts"), await spellings.of("src/New.ts")]).toEqual(["Src/Button.ts", "Src/New.ts"]);
  await new Spellings(workspace).restore("src/button.ts");
  expect(filesIn(workspace)).toEqual(["src", "src/button.ts"]);
  expect(foldCase("E\u0301")).toBe("é");
});
