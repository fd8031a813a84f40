import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { createRepository, git, registerRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings } from "./accessibility.ts";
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
    expect(await page.locator(".new-task :is(button, select, textarea, input, a):visible").count()).toBe(7);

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
