import { dirname } from "node:path";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { SHELL_AGENT } from "../../../server/agents/sandbox/testing/shell-agent-entry.ts";
import { createRepository, registerRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage, findings } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

const HEADER = 'import assert from "node:assert";\nimport { test } from "node:test";\nimport { total } from "../cart.mjs";\n';
const testOf = (name: string, item: string, total: number) => `${HEADER}test("${name}", () => assert.equal(total(${item}), ${total}));\n`;
const codeOf = (total: string) => `export const total = ({ price, quantity }) => ${total};\n`;
const write = (total: string, tests: string) => `echo '${codeOf(total)}' > cart.mjs; echo '${tests}' > test/quantity.test.mjs`;

/** Shell scripts by the name of the agent that runs them. */
const SCRIPTS = {
  careful: write("price * (quantity ?? 1)", testOf("a quantity of zero is free", "{ price: 2, quantity: 0 }", 0)),
  hasty: write("price * (quantity || 1)", testOf("multiplies", "{ price: 2, quantity: 3 }", 6)),
  reckless: `${write("price * quantity", testOf("one item", "{ price: 2, quantity: 1 }", 2))}; rm test/cart.test.mjs`,
};

test("a developer sees without a diff which of three attempts missed an edge case and which deleted a test", async () => {
  const folder = await createRepository({
    "cart.mjs": codeOf("price"),
    "test/cart.test.mjs": testOf("the quantity is optional", "{ price: 2 }", 2),
    ...SCRIPTS,
  });
  const agents = Object.keys(SCRIPTS).map((name) => [name, { ...SHELL_AGENT, title: name, env: { ATTEMPT: name } }]);
  const catalogue = new AgentCatalogue(Object.fromEntries(agents));
  const gateway = await startTestGateway({ catalogue, env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { id } = await registerRepository(gateway, { kind: "folder", location: folder });
  const opened = await openConsole(await useBrowser(), `${gateway.url}/?repository=${id}`);
  const { page, complaints } = opened;
  const dialog = page.getByRole("dialog");
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const attempt = (name: string) => page.locator(".attempts-table tbody", { has: page.getByRole("link", { name, exact: true }) });

  await page.getByLabel("Agent", { exact: true }).selectOption("careful");
  // Somebody who is alone and has real agents sees no demonstrations, rooms or privacy controls.
  await page.getByRole("button", { name: "Explain how this repository is organized" }).waitFor();
  await page.getByRole("button", { name: /^Options/ }).click();
  const unneeded = page
    .getByRole("option", { name: "Echo" })
    .or(page.getByRole("link", { name: "Rooms" }))
    .or(button("Private session"));
  expect(await unneeded.count()).toBe(0);
  await page.getByRole("textbox").fill("sh $ATTEMPT");
  await button("Compare").click();
  await button("Add an attempt").click();
  await button("Add a test command").click();
  await page.getByLabel("Test command").fill("node --test --test-isolation=none");
  await button("Save").click();
  await dialog.getByText("up to 16 test runs").waitFor();
  expect(await findings(page)).toEqual([]);
  await button("Start 3 attempts").click();

  await page.getByRole("heading", { name: "Ready to compare" }).waitFor();
  expect(await attempt("careful").locator(".bad").count()).toBe(0);
  expect(await attempt("reckless").innerText()).toContain("1 test deleted: “the quantity is optional”");
  await expectGoodPage(opened);
  await attempt("hasty").getByRole("button", { name: "Fails the tests of careful" }).press("Enter");
  await dialog.getByText("a quantity of zero is free").waitFor();
  await page.keyboard.press("Escape");

  const comparison = page.url();
  await page.goto(gateway.url);
  await page.locator(".landings").waitFor({ state: "attached" });
  expect(await page.getByRole("button", { name: "Land several" }).count()).toBe(0);
  await page.goto(comparison);
  await page.getByRole("link", { name: "Compare changes" }).click();
  await page.locator(".split .diff-cell.added", { hasText: "quantity || 1" }).waitFor();
  await page.getByRole("link", { name: "3 attempts · ready to compare" }).click();
  await button("Keep careful").click();
  await button("Keep").click();
  await page.getByRole("link", { name: "Comparison of 3 attempts" }).click();
  await attempt("careful").getByText("Kept").waitFor();
  expect(complaints).toEqual([]);
});
