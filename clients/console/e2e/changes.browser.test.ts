import { dirname } from "node:path";
import { expect, test } from "vitest";
import type { Session } from "#sdk";
import { createRepository, registerRepository, runShell, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { DESK, openConsole } from "./console-page.ts";

test("a changed image is shown, a long diff waits to be asked for, and the terminal docks below them", async () => {
  const folder = await createRepository();
  const gateway = await startTestGateway({ catalogue: shellAgents(), env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const body = { agentType: "shell", source: { repositoryId } };
  const { id } = (await (await gateway.request("POST", "/api/v1/sessions", { body })).json()) as Session;
  const client = await gateway.connect();
  await client.join(id);
  await runShell(client, id, "seq 20001 > long.txt; echo R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7 | base64 -d > dot.gif");
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/terminal`);
  await page.getByRole("button", { name: "Show Terminal below" }).click();
  await expect.poll(() => page.getByRole("img", { name: "dot.gif" }).evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(1);
  await page.getByRole("button", { name: "Show 20,001 changed lines" }).click();
  await page.locator(".diff-cell.added").first().waitFor();
  await page.getByRole("button", { name: "Show Terminal in full height" }).click();
  await page.locator(".changes").waitFor({ state: "hidden" });
  expect(complaints).toEqual([]);
});

test("the conversation has the window until there are changes, whose code begins within 220 px, and paths open their files", async () => {
  const folder = await createRepository({ "cart.js": "let sum;\n".repeat(40) });
  const gateway = await startTestGateway({ catalogue: shellAgents(), env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder, testCommand: "true" });
  const body = { agentType: "shell", name: "Count the quantities in the total of the shopping cart", source: { repositoryId } };
  const { id } = (await (await gateway.request("POST", "/api/v1/sessions", { body })).json()) as Session;
  const client = await gateway.connect();
  await client.join(id);
  await runShell(client, id, "echo 'Node.js runs `cart.js:7`.'");
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}`);
  const links = page.locator(".prose a");
  await links.waitFor();
  expect(await page.locator(".pane").count()).toBe(0);

  await runShell(
    client,
    id,
    "seq 90 >> cart.js; mkdir src; for f in a b z; do seq 60 > src/$f.js; done; git commit -qam Sum; echo See z.js.",
  );
  for (const name of ["Land", "Run tests", "Review"]) await page.getByRole("button", { name, exact: true }).waitFor();
  for (const size of [{ width: 1440, height: 900 }, DESK]) {
    await page.setViewportSize(size);
    expect((await page.locator('[data-path="cart.js"] .diff-cell').first().boundingBox())?.y).toBeLessThanOrEqual(220);
  }
  expect(await page.locator(".branch-name").evaluate((name) => name.scrollWidth - name.clientWidth)).toBe(0);
  expect((await page.locator("body").innerText()).match(/no sandbox|credit/gi)).toEqual(["No sandbox"]);

  await page.locator(".turn-files").getByRole("link", { name: "src/z.js" }).click();
  await expect.poll(async () => (await page.locator('.changed-file[data-path="src/z.js"]').boundingBox())?.y).toBeLessThan(220);
  await links.getByText("z.js").click();
  expect(page.url()).toBe(`${gateway.url}/s/${id}/files/src/z.js`);
  expect(await links.allInnerTexts()).toEqual(["cart.js:7", "z.js"]);
  expect(complaints).toEqual([]);
});
