import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";
import { SignInIssuer } from "./sign-in-issuer.ts";

/** Parts of a session's page that are not there at first, and how people get to them. */
const OPENED: readonly [part: string, open: (page: Page) => Promise<void>][] = [
  ["the actions of a session", (page) => page.getByRole("button", { name: "More actions" }).click()],
  ["the options of the agent", (page) => page.getByRole("button", { name: "Options of the agent" }).click()],
  ["the search", (page) => page.keyboard.press("Control+k")],
  [
    "a search that finds nothing",
    async (page) => {
      await page.keyboard.press("Control+k");
      await page.getByRole("combobox", { name: "Sessions, messages, files and commands" }).fill("no such thing");
      await page.getByText("Nothing found").waitFor();
    },
  ],
  [
    "the list of keys",
    async (page) => {
      await page.getByRole("log").focus();
      await page.keyboard.press("?");
    },
  ],
  ["a task that is edited", (page) => page.getByRole("button", { name: "Edit: /plan one" }).click()],
  // The last one, because the draft survives a reload.
  [
    "the agent's commands",
    async (page) => {
      await page.getByRole("textbox", { name: "Guide the agent while it works" }).fill("/");
      await page.getByRole("listbox").waitFor();
    },
  ],
];

test("questions, the queue and everything that opens over a page are accessible in both themes", async () => {
  const { url } = await useGateway();
  const client = new DiminuendoClient({ url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "coding-agent" });
  const joined = await client.join(session.id);
  for await (const event of await joined.runTurn("Write a greeting")) {
    if (event.type === "permission_requested") await joined.answer(event.requestId, { optionId: "allow" });
    if (event.type === "question_requested") break;
  }
  await client.runTurn({ sessionId: session.id, text: "/plan one", whenBusy: "queue" });
  client.close();
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, `${url}/s/${session.id}`);
  const question = page.getByRole("region", { name: "Whom should the program greet?" });
  for (const [part, open] of OPENED) {
    await question.waitFor();
    await open(page);
    expect(await findingsInBothThemes(page), part).toEqual([]);
    await page.reload();
  }
  expect(complaints).toEqual([]);
});

test("the sign-in is accessible in both themes, with a token and at the issuer", async () => {
  const issuer = await SignInIssuer.start();
  const browser = await useBrowser();
  const production = { DEV_MODE: "false", HOST: "127.0.0.1", AUTH_URL: issuer.url, AUTH_AUDIENCE: "console" };
  for (const env of [production, { ...production, AUTH_CLIENT_ID: "console" }]) {
    const { url } = await GatewayProcess.start(env);
    const { page } = await openConsole(browser, url);
    await page.getByRole("dialog", { name: "Sign in" }).waitFor();
    expect(await findingsInBothThemes(page), `${Object.keys(env).length} variables`).toEqual([]);
  }
});
