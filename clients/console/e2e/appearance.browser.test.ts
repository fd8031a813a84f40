import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { DESK, expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

/** Runs a turn up to its permission request, or to its end. Returns the session's ID. */
async function sessionOf(client: DiminuendoClient, prompt: string, answers: boolean): Promise<string> {
  const { session } = await client.createSession({ agentType: "coding-agent", name: prompt });
  const joined = await client.join(session.id);
  for await (const event of await joined.runTurn(prompt)) {
    if (event.type !== "permission_requested") continue;
    if (!answers) break;
    await joined.answer(event.requestId, { optionId: "allow" });
  }
  return session.id;
}

test("every page is accessible in both themes, and fits on a phone and on a desk", async () => {
  const { url } = await useGateway();
  const client = new DiminuendoClient({ url });
  await client.connect();
  const finished = await sessionOf(client, "/hello Ada", true);
  const waiting = await sessionOf(client, "Write a greeting", false);
  client.close();
  const browser = await useBrowser();
  const pages: [path: string, ready: string][] = [
    ["/", "Needs you"],
    [`/s/${waiting}`, "May the agent do this?"],
    [`/s/${finished}`, "Done: hello.mjs greets Ada."],
    [`/s/${finished}/changes`, "1 changed file"],
    [`/s/${finished}/files/hello.mjs`, "Versions"],
    ["/settings", "Appearance"],
    ["/operations", "The gateway is ready"],
  ];
  for (const viewport of [DESK, PHONE]) {
    const { page, complaints } = await openConsole(browser, url, { viewport, hasTouch: viewport === PHONE });
    for (const [path, ready] of pages) {
      await page.goto(url + path);
      await page.getByText(ready).or(page.getByLabel(ready)).first().waitFor({ state: "attached" });
      await expectNoOverflow(page);
      expect(await findingsInBothThemes(page), `${path}, ${viewport.width} px`).toEqual([]);
    }
    expect(complaints).toEqual([]);
    await page.context().close();
  }
});
