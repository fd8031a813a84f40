import { expect, test } from "vitest";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { startRelay } from "../../testing/tcp-relay.ts";
import { openConsole, waitUntilRead } from "./console-page.ts";

test("a proxy that goes silent or drops the connection costs neither a message nor an event", async () => {
  const gateway = await useGateway();
  const proxy = await startRelay(gateway.url);
  const browser = await useBrowser();
  const { page } = await openConsole(browser, proxy.url);
  await page.getByRole("textbox", { name: "Describe a task" }).fill("/hello Ada");
  await page.keyboard.press("Enter");
  const permission = page.getByRole("region", { name: "May the agent do this?" });
  await permission.waitFor();
  const colleague = await openConsole(browser, page.url().replace(proxy.url, gateway.url));
  const answer = colleague.page.getByRole("button", { name: "Run it", exact: true });
  await answer.waitFor();

  // The page notices it when nobody answers its message.
  proxy.silence();
  const field = page.getByRole("textbox", { name: "Guide the agent while it works" });
  await field.fill("/plan later");
  await field.press("Control+Enter");
  const queue = colleague.page.getByRole("list", { name: "Next tasks" });
  await queue.getByText("/plan later").waitFor();
  await page.getByRole("list", { name: "Next tasks" }).getByText("/plan later").waitFor();
  expect(await queue.getByRole("listitem").count()).toBe(1);

  proxy.cut();
  await waitUntilRead(colleague.page);
  await answer.click();
  for (const shown of [page, colleague.page]) {
    await shown.locator(".turn.finished", { hasText: "/plan later" }).getByText("Done").waitFor();
    expect(await shown.locator(".prompt p").allTextContents()).toEqual(["/hello Ada", "/plan later"]);
  }
  expect(await permission.count()).toBe(0);
  expect(colleague.complaints).toEqual([]);

  // A load that has failed is repeated when the connection returns.
  await page.route("**/api/v1/automations?*", (route) => route.fulfill({ status: 400 }), { times: 1 });
  await page.getByRole("link", { name: "Automations" }).click();
  await page.getByRole("button", { name: "Try again" }).waitFor();
  proxy.cut();
  await page.getByRole("list", { name: "Begin with an example" }).waitFor();
});

test("a page whose script a gateway of another version lacks says so, and loads again", async () => {
  const gateway = await useGateway();
  const { page } = await openConsole(await useBrowser(), "about:blank");
  await page.route("**/console.js", (route) => route.fulfill({ status: 404 }), { times: 1 });
  await page.goto(gateway.url);
  await page.getByText("The gateway may be upgrading.").waitFor();
  await page.getByRole("textbox", { name: "Describe a task" }).waitFor();
});
