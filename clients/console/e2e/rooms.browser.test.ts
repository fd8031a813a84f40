import { expect, test } from "vitest";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("a member creates a room with an agent, talks in it, changes it and deletes it", async () => {
  const gateway = await useGateway();
  await (await gateway.connect()).ask({ type: "manage_members", action: "add", userId: "bob", role: "member" });
  const stored = async () => (await gateway.request("GET", "/api/v1/rooms/help-desk")).json();
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/rooms`);
  await page.getByText("There are no rooms yet.").waitFor();
  await page.getByRole("link", { name: "New room" }).click();
  await page.getByLabel("Name", { exact: true }).fill("Help desk");
  await page.getByLabel("Capacity").fill("5");
  await page.getByLabel("Backend only").check();
  await page.getByRole("button", { name: "Add an agent" }).click();
  await page.getByRole("group", { name: "Agent 1" }).getByRole("combobox").selectOption("echo");
  await page.getByLabel("Daily turns for visitors").fill("20");
  await page.getByLabel("JSON Schema").fill('{"type": "object"');
  await page.getByRole("button", { name: "Create the room" }).click();
  await page.getByText("The schema of message must be a JSON object.").waitFor();
  expect(await findings(page)).toEqual([]);
  await page.getByLabel("JSON Schema").fill('{"type": "object"}');
  await page.getByRole("button", { name: "Create the room" }).click();

  await page.getByText("help-desk · 1 of 5 people").waitFor();
  expect(await stored()).toMatchObject({
    events: [{ name: "message", schema: { type: "object" }, backendOnly: true }],
    agents: [{ visitors: { maxTurnsPerDay: 20 } }],
  });
  const send = async (data: string) => {
    await page.getByLabel("Data").fill(data);
    await page.keyboard.press("Enter");
  };
  await send("7");
  await page.getByRole("alert").getByText("must be object").waitFor();
  await send("<b>Hello</b>");
  await page.getByRole("article").getByText("agent:echo").waitFor();
  await page.reload();
  await page.getByRole("article").getByText("<b>Hello</b>", { exact: true }).waitFor();
  await page.getByRole("list", { name: "Participants" }).getByRole("link", { name: "agent:echo" }).waitFor();
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);

  await page.getByRole("link", { name: "Edit" }).click();
  await page.getByLabel("Capacity").fill("");
  await page.getByLabel("Visibility").selectOption("private");
  await page.getByLabel("bob").check();
  await page.getByRole("button", { name: "Remove Agent 1" }).click();
  await expectNoOverflow(page);
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByText("help-desk · 1 person · Private").waitFor();
  expect(await stored()).toMatchObject({ members: ["bob"], agents: [] });
  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByRole("button", { name: "Delete" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Delete" }).click();
  await page.getByText("There are no rooms yet.").waitFor();
  expect(complaints).toEqual([]);
});
