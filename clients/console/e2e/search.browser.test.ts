import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { ask } from "../../../server/features/search/testing/searched-gateway.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("one key finds an old message and opens its turn; the page of all results filters them", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession("echo", { name: "Release notes" });
  await client.join(sessionId);
  for (let turn = 0; turn < 24; turn++) {
    await client.runTurn(sessionId, turn === 2 ? "Why does <b>createReadStream</b> hang on the upload?" : `Step ${turn} of the upload`);
  }
  const { page, complaints } = await openConsole(await useBrowser(), gateway.url);
  await page.getByRole("link", { name: "Release notes" }).first().waitFor();
  await page.keyboard.press("Control+k");
  const field = page.getByRole("dialog").getByRole("combobox");
  await field.fill("readstr");
  const option = page.getByRole("option", { name: /From you .*Why does <b>create\s?ReadStr/i });
  expect(await option.locator("mark").textContent()).toBe("ReadStr");
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press("Enter");
  const turn = page.getByRole("article").filter({ hasText: "createReadStream" });
  await expect.poll(() => turn.evaluate((element) => Math.abs(element.getBoundingClientRect().top - 100) < 100)).toBe(true);
  expect((await page.locator(".page-header").boundingBox())?.y).toBe(0);

  await page.keyboard.press("Control+k");
  await field.fill("relaese notes");
  await page.getByText("No exact match. Showing results for “release notes”.").waitFor();
  await page.getByRole("option", { name: /Release\s+notes/ }).waitFor();
  await field.fill("upload");
  await page.getByRole("option", { name: "All results and filters" }).click();
  await page.getByText("48 results").waitFor();
  await page.getByLabel("Person").selectOption({ index: 1 });
  await page.getByText("24 results").waitFor();
  await page.reload();
  await page.getByRole("button", { name: "Show more" }).click();
  await page.getByRole("list", { name: "Found" }).getByRole("link").nth(23).waitFor();
  await page.emulateMedia({ colorScheme: "dark" });
  expect(await findings(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.getByLabel("Words to find").fill("release");
  await page.getByText("1 result", { exact: true }).waitFor();
  await page.getByLabel("Words to find").fill(`hang ${"9".repeat(80)}${"_".repeat(80)}upload`);
  await page.getByText("where … is left out. 1 result").waitFor();
  await expectNoOverflow(page);
  await page.getByLabel("Words to find").fill("nothing like it");
  await page.getByRole("button", { name: "Remove the filters" }).waitFor();
  expect(complaints).toEqual([]);
});

test("a result opens at its match in a folded prompt, a long output and a long answer", async () => {
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  const lines = (label: string, word: string, at: number) =>
    Array.from({ length: 90 }, (_, index) => `${label} line ${index}${index === at ? ` has a ${word}` : ""}`);
  await client.request({ type: "run_turn", sessionId, text: lines("Prompt", "quokka", 70).join("\n") }, "ack");
  const { output, complete } = await agents.next();
  output.emit({ type: "tool_call_start", toolCallId: "t", toolName: "Bash", kind: "execute", title: "make" });
  output.emit({ type: "tool_result", toolCallId: "t", output: lines("Output", "wombat", 9).join("\n") });
  output.text(lines("Answer", "numbat", 60).join("\n\n"));
  complete();
  const { page, complaints } = await openConsole(await useBrowser(), gateway.url);
  /** Returns the marked word if nothing covers it. */
  const shown = () =>
    page.evaluate(() => {
      const [range] = (CSS.highlights.get("match") ?? []) as Iterable<Range>;
      const { x = 0, y = 0 } = range?.getBoundingClientRect() ?? {};
      return document.elementFromPoint(x + 2, y + 4)?.contains(range?.startContainer ?? null) && String(range);
    });
  for (const word of ["quokka", "wombat", "numbat"]) {
    expect((await ask(gateway.url, "/search", { q: word })).total).toBe(1);
    await page.goto(`${gateway.url}/search?q=${word}`);
    await page.getByRole("list", { name: "Found" }).getByRole("link").click();
    await expect.poll(shown).toBe(word);
  }
  expect(complaints).toEqual([]);
});
