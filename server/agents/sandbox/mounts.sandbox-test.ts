import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { replaceFile } from "../../core/util/replace-file.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { testSandbox } from "./testing/test-sandbox.ts";

test("a hidden file in a readable folder stays hidden when the operator replaces it", async () => {
  const folder = await temporaryFolder();
  const agentsFile = join(folder, "agents.json");
  await Promise.all([writeFile(agentsFile, "first key"), writeFile(join(folder, "agent.js"), "program")]);
  const { run } = await testSandbox({ isolation: { read: [folder], hidden: [agentsFile] } });
  expect((await run(`cat ${folder}/*`)).stdout).toBe("program");
  await replaceFile(agentsFile, "second key");
  expect((await run(`cat ${folder}/*`)).stdout).toBe("program");
});
