import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { landingClient, SHOP, TEST_COMMAND } from "../../../server/repositories/landings/testing/test-landings.ts";
import { createRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole, PHONE, waitUntilRead } from "./console-page.ts";

test("a phone shows that the first task of a plan needs an answer, and allows its command on the start page", async () => {
  const agents = new ScriptedAgents();
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const gateway = await startTestGateway({ catalogue: agents.catalogue, config });
  const [{ post, land }, location] = [landingClient(gateway), await createRepository(SHOP)];
  const { id: repositoryId } = await post("/repositories", { kind: "folder", location, testCommand: TEST_COMMAND });
  const metadata = { job: "Helpers", taskCount: 8 };
  const { id } = await post("/sessions", { name: "Check escaping", agentType: "scripted", source: { repositoryId }, metadata });
  await land(id, { task: "Check escaping", job: "Helpers", skipReview: true });
  // Gemini CLI reports a command as a title and a note.
  const note = `[current working directory ${gateway.workspaceOf(id)}] (Install he)`;
  const answer = (await agents.next()).output.requestPermission({
    title: "npm install he",
    kind: "execute",
    content: [{ type: "text", text: note }],
    options: [
      { optionId: "proceed_once", name: "Allow", kind: "allow_once" },
      { optionId: "cancel", name: "Reject", kind: "reject_once" },
    ],
  });
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}`, { viewport: PHONE, hasTouch: true });
  await page.locator(".landing-bar").getByText("Landing: needs you").waitFor();

  await page.goto(gateway.url);
  const [job, cards] = [page.locator(".landing-job"), page.locator(".needs-you-cards")];
  await job.getByText("0 of 8 landed. 1 needs you. 7 have no session.").waitFor();
  expect(await job.locator("li > span").textContent()).toBe("needs you");
  // A touch screen hides the choices below an empty field.
  await page.locator(".source-bar").waitFor({ state: "attached" });
  expect(await page.locator(".source-bar").isVisible()).toBe(false);
  const field = await page.locator(".task-card").boundingBox();
  expect((field?.y ?? 0) + (field?.height ?? PHONE.height)).toBeLessThanOrEqual(PHONE.height - 10);
  await page.getByRole("button", { name: /^Details: / }).click();
  await cards.getByText(note).waitFor();
  await expectGoodPage({ page, complaints });
  await waitUntilRead(page);
  await cards.getByRole("button", { name: "Allow" }).click();
  expect(await answer).toMatchObject({ optionId: "proceed_once" });
  await job.getByText("1 is in progress.").waitFor();
  expect(complaints).toEqual([]);
});
