import { dirname } from "node:path";
import { expect, test } from "vitest";
import type { Session } from "#sdk";
import { createRepository, registerRepository, runShell, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole } from "./console-page.ts";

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
