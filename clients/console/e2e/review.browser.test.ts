import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole } from "./console-page.ts";

test("a reviewer comments on a line, restores a version, and rewinds the last turn", async () => {
  const { url } = await useGateway();
  const client = new DiminuendoClient({ url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "coding-agent", name: "Review" });
  const joined = await client.join(session.id);
  for (const name of ["Ada", "Grace"]) {
    for await (const event of await joined.runTurn(`/hello ${name}`)) {
      if (event.type === "permission_requested") await joined.answer(event.requestId, { optionId: "allow" });
    }
  }
  const { page, complaints } = await openConsole(await useBrowser(), `${url}/s/${session.id}/changes`);
  await page.getByRole("button", { name: /^Line 1: / }).click();
  await page.getByRole("textbox", { name: "Comment on hello.mjs:1" }).fill("Why?");
  await page.locator(".comment-chips").getByRole("button", { name: "Delete the comment on hello.mjs:1" }).click();

  await page.getByRole("link", { name: "Versions" }).click();
  const newest = page.locator(".versions [aria-current]");
  expect(await newest.textContent()).toContain("v2");
  await page.getByRole("button", { name: /^v1/ }).click();
  await page.locator(".source").getByText("Ada").waitFor();
  await page.getByRole("button", { name: "Restore this version" }).click();
  await newest.getByText("v3").waitFor();
  await page.locator(".source").getByText("Ada").waitFor();

  await page.getByRole("link", { name: /^Changes \d/ }).click();
  await page.getByRole("radio", { name: "Last turn" }).check();
  await page.getByRole("button", { name: "Rewind this turn" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Rewind" }).click();
  await page.waitForFunction(() => document.querySelector<HTMLTextAreaElement>(".composer textarea")?.value === "/hello Grace");
  const { messages } = await client.getHistory({ sessionId: session.id });
  expect(messages.filter(({ role }) => role === "user").map(({ text }) => text)).toEqual(["/hello Ada"]);
  expect(complaints).toEqual([]);
  client.close();
});

test("without accounts at the gateway, members are added by their user ID, once", async () => {
  const { url } = await useGateway();
  const { page, complaints } = await openConsole(await useBrowser(), `${url}/settings/members`);
  await page.getByText("The only owner.").waitFor();
  expect(await page.getByLabel(/^Role of/).count()).toBe(0);
  const add = async () => {
    await page.getByRole("button", { name: "Add a member" }).click();
    await page.getByLabel("User ID").fill("grace");
    await page.getByRole("button", { name: "Add", exact: true }).click();
  };
  await add();
  await page.getByLabel("Role of grace").waitFor();
  await add();
  await page.getByRole("alert").getByText("already a member").waitFor();
  expect(await page.getByLabel("User ID").inputValue()).toBe("grace");
  expect(complaints).toEqual([]);
});

test("settings undo a change", async () => {
  const { url } = await useGateway();
  const { page, complaints } = await openConsole(await useBrowser(), `${url}/settings`);
  await page.getByRole("textbox", { name: "Key" }).fill("review");
  await page.getByRole("textbox", { name: "Value" }).fill("twice");
  await page.getByRole("textbox", { name: "Value" }).press("Enter");
  const setting = page.getByRole("textbox", { name: "review" });
  await setting.waitFor();
  await page.getByRole("button", { name: "Delete review" }).click();
  await setting.waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Undo" }).click();
  await setting.waitFor();
  expect(await setting.inputValue()).toBe("twice");
  expect(complaints).toEqual([]);
});
