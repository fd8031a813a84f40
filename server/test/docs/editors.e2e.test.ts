import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { useGateway } from "../fixtures/shared-gateway.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { Page, ROOT } from "./page.ts";

const PAGE = await Page.read("docs/guides/editors.md");

test("the terminal client shows the turn that acpx has run over the bridge", async () => {
  const { url } = await useGateway();
  const env = { HOME: await temporaryFolder(), DIMINUENDO_URL: url };
  const { stdout, stderr } = await PAGE.runShell("npx acpx", url, env);
  expect(stdout, stderr).toContain("Hello, world!");
  expect(stdout, stderr).toMatch(/> Write something\n[\s\S]*✓ Run node hello\.mjs[\s\S]*Done: `hello\.mjs` greets world/);
});

test("the table lists every option of the bridge", () => {
  const listed = PAGE.rows().map(([option = ""]) => option.replaceAll("`", ""));
  const usage = execFileSync(process.execPath, ["clients/cli/diminuendo.js", "acp", "--help"], { cwd: ROOT, encoding: "utf8" });
  const options = [...usage.matchAll(/^ +(?:-\w, )?(--\S+(?: [A-Z]+)?)/gm)].map(([, option]) => option);
  expect(listed.sort()).toEqual(options.filter((option) => option !== "--help").sort());
});
