import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { createRepository, git, registerRepository } from "../../../server/test/fixtures/git-repository.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { openConsole, PHONE } from "./console-page.ts";
import { movedElements } from "./moved-elements.ts";

test.each([{ width: 1440, height: 900 }, PHONE])(
  "at $width px, nothing moves while the start page loads, and its field completes",
  async (viewport) => {
    const folder = await createRepository({ "package.json": '{"scripts":{"test":"node --test"}}', "package-lock.json": "{}" });
    await git(folder, "checkout", "-b", "feature/a-rather-long-name-of-a-branch");
    const gateway = await startTestGateway({ env: { REPOSITORY_ROOTS: `*=${folder}` } });
    await registerRepository(gateway, { kind: "folder", location: folder, name: "storefront-checkout-service" });
    await gateway.request("POST", "/api/v1/members", { body: { userId: "jonas", role: "member" } });
    const client = new DiminuendoClient({ url: gateway.url });
    await client.connect();
    await client.createSession({ agentType: "echo", name: "Earlier work" });
    const { session } = await client.createSession({ agentType: "coding-agent", name: "Greeting" });
    await client.joinSession({ sessionId: session.id });
    const asked = new Promise((resolve) => client.on("permission_requested", resolve));
    await client.runTurn({ sessionId: session.id, text: "/hello Ada" });
    await asked;
    client.close();

    const { page, complaints } = await openConsole(await useBrowser(), "about:blank", { viewport, hasTouch: viewport === PHONE });
    // The responses arrive late, in separate frames, and out of order.
    let requests = 0;
    await page.route(/\/api\/v1\/|\.js$/, (route) => delay(400 - (requests++ % 4) * 100).then(() => route.continue()));
    await page.goto(gateway.url);
    await page.getByRole("button", { name: "Options Ask" }).waitFor();
    await page.getByText("Review the proposed commands").waitFor();
    await page.getByRole("link", { name: "Set up an agent" }).waitFor();
    expect(await movedElements(page)).toEqual([]);
    expect(await page.locator(".new-task :is(button, select, textarea, input, a):visible").count()).toBe(viewport === PHONE ? 4 : 7);

    const field = page.getByRole("textbox");
    if (viewport === PHONE) {
      const [row, form] = await Promise.all([page.getByRole("link", { name: "Earlier work" }).boundingBox(), field.boundingBox()]);
      expect(row?.y).toBeLessThan(form?.y ?? 0);
    } else {
      const isCut = await page.locator(".new-task .cut").evaluateAll((names) => names.map((name) => name.scrollWidth > name.clientWidth));
      expect(isCut).toEqual([false, false, false, false]);
    }
    await field.pressSequentially("/pl");
    await page.getByRole("option", { name: "/plan" }).click();
    await field.pressSequentially("@lock");
    await page.getByRole("option", { name: "package-lock.json" }).click();
    expect(await field.inputValue()).toBe("/plan @package-lock.json ");
    const colours = await page
      .locator(".send, .home .button")
      .evaluateAll((all) => all.map((one) => getComputedStyle(one).backgroundColor));
    expect(colours.lastIndexOf(colours[0] ?? "")).toBe(0);
    await page.getByRole("button", { name: "Options" }).click();
    // The options make room for themselves, which proves that the browser reports movements.
    expect(await movedElements(page)).not.toEqual([]);
    expect([await findings(page), complaints]).toEqual([[], []]);
  },
);

test("a phone shows all sessions that need the person at once, also a failed one", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  for (const name of ["Failing", "Carts", "Refunds", "Invoices", "A long name of a task that does not fit into one line"]) {
    await client.request({ type: "run_turn", sessionId: await client.createSession("scripted", { name }), text: "Work" }, "ack");
    const { output, end } = await agents.next();
    if (name === "Failing") end({ kind: "failed", code: "AGENT_UNAVAILABLE", message: "The disk is full." });
    else void output.ask({ question: `What about ${name}?` }).catch(() => undefined);
  }
  const { page } = await openConsole(await useBrowser(), gateway.url, { viewport: { width: 390, height: 720 }, hasTouch: true });
  const failed = page.getByRole("button", { name: "Details: Failing" });
  await failed.waitFor();
  const [last, form] = await Promise.all([page.locator(".waiting").nth(4).boundingBox(), page.locator(".new-task").boundingBox()]);
  expect((last?.y ?? 720) + (last?.height ?? 0)).toBeLessThan(form?.y ?? 0);
  expect(await page.getByRole("link", { name: "Failing" }).count()).toBe(1);
  expect(720 - (form?.y ?? 0)).toBeLessThan(125);
  await failed.click();
  await page.getByText("The disk is full.").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
});
