import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import type { PairingLink } from "#sdk";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { startTunnel } from "../../../server/features/pairing/testing/test-tunnel.ts";
import { landingAgents, landingClient } from "../../../server/repositories/landings/testing/test-landings.ts";
import { createRepository, git } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole, PHONE } from "./console-page.ts";

test("behind a TLS proxy, a paired phone answers a question, reads a diff and lands it, until it is revoked", async () => {
  const agents = new ScriptedAgents();
  agents.catalogue.add(landingAgents({ outlivesGateway: false }));
  const config = { ownerOnly: true, repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const gateway = await startTestGateway({ catalogue: agents.catalogue, config });
  const [{ url }, browser, { post, work }] = [await startTunnel(gateway), await useBrowser(), landingClient(gateway)];
  const folder = await createRepository({ "notes.txt": "Notes\n" });
  const repository = await post("/repositories", { kind: "folder", location: folder, testCommand: "true" });
  const changed = await work(repository.id, "echo Shipping is free >> notes.txt");

  const { page: desk } = await openConsole(browser, `${gateway.url}/settings/devices`);
  await desk.getByRole("button", { name: "Pair a phone" }).click();
  await desk.getByLabel("Address of your tunnel").fill(url);
  const [created] = await Promise.all([desk.waitForResponse(/links$/), desk.getByRole("button", { name: "Show the code" }).click()]);
  await desk.getByRole("img", { name: "QR code" }).waitFor();
  const { link } = (await created.json()) as PairingLink;
  const { page, complaints } = await openConsole(browser, link, { viewport: PHONE, ignoreHTTPSErrors: true });
  await page.getByRole("button", { name: "Pair this device" }).click();
  await page.getByRole("button", { name: "Not now" }).click();

  const asking = await post("/sessions", { agentType: "scripted" });
  await post(`/sessions/${asking.id}/turns`, { text: "Ask" });
  const turn = await agents.next();
  const properties = { fee: { type: "string", oneOf: ["Free", "Paid"].map((name) => ({ const: name, description: "For all." })) } };
  const answered = turn.output.ask({ question: "Which shipping?", fields: { type: "object", properties } });
  await page.getByRole("button", { name: /^Details: / }).click();
  await page.getByText("Which shipping?").filter({ visible: true }).first().waitFor();
  // A request takes an answer only after it has stayed in its place.
  await page.waitForTimeout(1500);
  await page.getByRole("button", { name: "Free For all." }).click();
  expect((await answered).answers).toEqual({ fee: "Free" });
  turn.succeed();

  await page.goto(`${url}/s/${changed}/changes`);
  await page.locator(".changes").getByText("Shipping is free", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Land", exact: true }).click();
  await page.getByLabel("Commit message").fill("Ship for free");
  await page.getByRole("dialog").getByRole("button", { name: "Land", exact: true }).click();
  await page.locator(".landing-bar").getByText("Landed", { exact: true }).waitFor();
  expect(await git(folder, "show", "main:notes.txt")).toContain("Shipping is free");
  await page.getByRole("link", { name: "Changes", exact: true }).waitFor();
  await page.goto(`${url}/s/${changed}/files/notes.txt`);
  await page.getByRole("button", { name: "Actions for this file" }).waitFor();
  expect((await page.locator(".file-bar").boundingBox())?.height).toBeLessThan(60);
  expect(complaints).toEqual([]);

  await desk.keyboard.press("Escape");
  await desk.getByRole("button", { name: /^Revoke Chrome/ }).click();
  await desk.getByText("No device is paired.").waitFor();
  await page.getByRole("heading", { name: "This device is not paired" }).waitFor();
});
