import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

const oneOf = [
  { const: "Rename", description: "Breaks every saved cart." },
  { const: "Alias", description: "Keeps the old name working." },
];
const OTHER = { type: "string", title: "Other" };
const SINGLE = { a: { type: "string", title: "Field", oneOf }, a_custom: OTHER };
/** Time for which a request has to stay in its place before it takes an answer, in ms. */
const SETTLE_MS = 1500;

test("explained options are chosen by keys in a session, and by a click on the start page", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted", { name: "Carts" });
  await client.request({ type: "run_turn", sessionId, text: "Fix the findings", writtenBy: "gateway" }, "ack");
  const turn = await agents.next();
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}`);
  await page.getByText("Diminuendo, for you").waitFor();
  const ask = async (question: string, properties: object, answer: () => Promise<void>) => {
    const answered = turn.output.ask({ question, fields: { type: "object", properties } });
    await page.getByText(question).first().waitFor();
    await page.getByRole("button", { name: "Alias Keeps the old name working." }).first().waitFor();
    await page.waitForTimeout(SETTLE_MS);
    await answer();
    return (await answered).answers;
  };
  const press = async (...keys: string[]) => {
    for (const key of keys) {
      await page.keyboard.press(key);
      await page.evaluate("new Promise(requestAnimationFrame)");
    }
  };
  expect(await ask("How?", SINGLE, () => press("Escape", "2"))).toEqual({ a: "Alias" });
  const afterMove = async () => {
    const rename = page.getByRole("button", { name: "Rename Breaks" });
    await rename.evaluate((button: HTMLElement) => {
      button.closest("form")?.style.setProperty("padding-top", "20px");
      button.click();
    });
    await page.waitForTimeout(SETTLE_MS);
    expect(await rename.getAttribute("aria-pressed")).toBe("false");
    await page.getByRole("button", { name: "Alias Keeps" }).click();
  };
  expect(await ask("Moved?", SINGLE, afterMove)).toEqual({ a: "Alias" });
  const several = { ...SINGLE, b: { type: "array", title: "Also", items: { anyOf: oneOf } }, b_custom: OTHER };
  const byKeys = async () => {
    await press("Escape", "1", "2", "1");
    expect(await findingsInBothThemes(page)).toEqual([]);
    await page.waitForTimeout(SETTLE_MS);
    await page.keyboard.press("Enter");
  };
  expect(await ask("And now?", several, byKeys)).toEqual({ a: "Rename", b: ["Alias", "Rename"] });
  await page.goto(gateway.url);
  const withNote = async () => {
    await page.getByLabel("Other").fill("Until May");
    // The answer outlasts its form.
    await page.locator(".waiting").getByRole("link", { name: "Carts" }).click();
    await page.locator(".request").waitFor();
    await expect.poll(() => page.getByLabel("Other").inputValue()).toBe("Until May");
    await page.waitForTimeout(SETTLE_MS);
    await page.getByRole("button", { name: "Alias" }).click();
  };
  expect(await ask("At last?", SINGLE, withNote)).toEqual({ a: "Alias", a_custom: "Until May" });
  await page.locator(".request").waitFor({ state: "detached" });
  expect(await page.locator(".composer textarea").inputValue()).toBe("");
  expect(complaints).toEqual([]);
});
