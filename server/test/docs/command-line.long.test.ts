import { readFile, rm, symlink } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";
import { Page, ROOT } from "./page.ts";

const PAGE = await Page.read("docs/guides/command-line.md");

test("the commands for scripts run as written", async () => {
  const { url } = await startTestGateway();
  const answer = join(ROOT, "answer.txt");
  onTestFinished(() => rm(answer, { force: true }));
  const installed = await temporaryFolder();
  await symlink(join(ROOT, "clients/cli/diminuendo.js"), join(installed, "diminuendo"));
  const path = [installed, dirname(process.execPath), process.env["PATH"]].join(delimiter);
  const { stdout, stderr, code } = await PAGE.runShell("answer.txt", url, { PATH: path });
  expect([stderr, code], stdout).toEqual(["", 0]);
  expect(await readFile(answer, "utf8")).toMatch(/Done: `hello\.mjs` greets world/);
  expect(stdout).toContain('"text": "What is left to do?\\n"');
  expect(stdout).toMatch(/"agentType": "coding-agent"[\s\S]*\ndark\n$/);
});
