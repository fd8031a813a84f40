import { mkdir, realpath } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { placeWorkspaces } from "./workspace-folder.ts";

async function place(homeName: string) {
  const root = await realpath(await temporaryFolder());
  const dataDir = join(root, "my data");
  await mkdir(dataDir);
  const notice = await placeWorkspaces(dataDir, join(root, homeName));
  return { root, notice, workspaces: await realpath(join(dataDir, "workspaces")) };
}

test("workspaces leave a data folder with a space for the home folder", async () => {
  const { root, notice, workspaces } = await place("ada");
  expect(workspaces).toContain(join(root, "ada/.local/share/"));
  expect(notice).toContain(workspaces);
});

test("workspaces never move to a folder that the system may clean", async () => {
  const { root, workspaces } = await place("ada lovelace");
  expect(workspaces).toSatisfy((path: string) => path.startsWith(root) || path.startsWith("/Users/Shared/"));
});
