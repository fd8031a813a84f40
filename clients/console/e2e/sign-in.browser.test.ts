import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ConfigClient, DiminuendoClient, type Permission, RestClient } from "#sdk";
import { signInAgentEntry } from "../../../server/agents/acp/testing/start-test-agent.ts";
import { Layout } from "../../../server/core/storage/data-folder/layout.ts";
import { ON_DISK } from "../../../server/core/util/small-files.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { openConsole, waitUntilRead } from "./console-page.ts";
import { SignInIssuer } from "./sign-in-issuer.ts";

const production = (issuer: SignInIssuer) => ({ DEV_MODE: "false", HOST: "127.0.0.1", AUTH_URL: issuer.url, AUTH_AUDIENCE: "console" });

/** The second issuer signs people of the tenant `acme` in. */
const severalIssuers = (first: SignInIssuer, acme: SignInIssuer) => ({
  ...production(first),
  AUTH_URL: `${first.url},acme=${acme.url}`,
  AUTH_TENANTS: "main",
  AUTH_CLIENT_ID: "console",
  AUTH_TENANTS_ACME: "acme",
  AUTH_AUDIENCE_ACME: "console",
  AUTH_CLIENT_ID_ACME: "console",
});

test("people sign in at the issuer and return to the page that they had opened; the token is nowhere but in memory", async () => {
  const issuer = await SignInIssuer.start();
  const gateway = await GatewayProcess.start({ ...production(issuer), AUTH_CLIENT_ID: "console" });
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, `${gateway.url}/settings`);
  await page.getByRole("dialog", { name: "Sign in" }).getByRole("button", { name: "Sign in" }).click();
  await page.getByText("ada@example.com · acme · Owner").waitFor();
  expect(page.url()).toBe(`${gateway.url}/settings`);
  expect(issuer.signIns).toBe(1);
  const stored = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie, history.state]));
  expect(stored).not.toMatch(/eyJ/);
  expect(complaints).toEqual([]);
});

test("an operator makes a sign-in that was stored for all tenants their personal one", async () => {
  const issuer = await SignInIssuer.start();
  const AGENTS_FILE = join(await temporaryFolder(), "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify({ coder: { ...signInAgentEntry(), title: "Coder" } }));
  const gateway = await GatewayProcess.start({ ...production(issuer), AUTH_CLIENT_ID: "console", OPERATORS: "ada", AGENTS_FILE });
  await ON_DISK.write(join(new Layout(gateway.dataDir).signIns, "coder@1/.sign-in-agent/account.json"), "{}");
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/agents`);
  await page.getByRole("dialog", { name: "Sign in" }).getByRole("button", { name: "Sign in" }).click();
  const warning = page.getByText("No session uses this sign-in");
  await warning.waitFor();
  await page.getByRole("button", { name: "Make it mine: Coder" }).click();
  await warning.waitFor({ state: "detached" });
  await page.getByRole("link", { name: "My keys" }).click();
  await page.getByRole("button", { name: "Sign out of Coder" }).waitFor();
  expect(complaints).toEqual([]);
});

test("people choose among several issuers", async () => {
  const [first, acme] = [await SignInIssuer.start(), await SignInIssuer.start()];
  const gateway = await GatewayProcess.start(severalIssuers(first, acme));
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, `${gateway.url}/settings`);
  await page.getByRole("button", { name: "Sign in with acme" }).click();
  await page.getByText("ada@example.com · acme · Owner").waitFor();
  expect([first.signIns, acme.signIns]).toEqual([0, 1]);
  expect(complaints).toEqual([]);
});

test("an invited person signs in at one of several issuers, and is a member on the home page", async () => {
  const [first, acme] = [await SignInIssuer.start(), await SignInIssuer.start()];
  const gateway = await GatewayProcess.start({ ...severalIssuers(first, acme), AUTO_JOIN_ROLE: "none" });
  const rest = new RestClient({ url: gateway.url, token: await acme.token(3600, "eve") });
  const setRole = (permissions: Permission[]) => rest.roles.write({ name: "support", body: { permissions } });
  await setRole(["session:read"]);
  const invite = async (email: string) => (await rest.invitations.create({ body: { role: "support", email } })).body;
  const browser = await useBrowser();

  const { page: other } = await openConsole(browser, (await invite("grace@example.com")).link);
  await other.getByText("You are invited.").waitFor();
  await other.getByRole("button", { name: "Sign in with acme" }).click();
  await other.getByRole("alert").getByText("Sign in with the invited address").waitFor();

  const { link, token } = await invite("ada@example.com");
  const { page, complaints } = await openConsole(browser, "about:blank");
  const receivers = new Set<string>();
  page.on("request", (request) => {
    const sent = [request.url().split("#")[0], request.postData(), JSON.stringify(request.headers())].join(" ");
    if (sent.includes(token)) receivers.add(new URL(request.url()).pathname);
  });
  await page.goto(link);
  await page.getByRole("button", { name: "Sign in with acme" }).click();
  await page.getByText("An owner or administrator can change your role.").waitFor();
  expect(page.url()).toBe(`${gateway.url}/`);
  expect([...receivers]).toEqual([expect.stringMatching(/^\/api\/v1\/invitations\/[^/]+\/accept$/)]);
  // A change of the role reaches the open page.
  await setRole(["session:read", "session:create", "session:write"]);
  await page.getByRole("textbox", { name: "Describe a task" }).waitFor();
  expect(complaints).toEqual([]);
});

test("without a client ID people enter a token, and are told when it is not accepted, or who may give tasks", async () => {
  const issuer = await SignInIssuer.start();
  const gateway = await GatewayProcess.start(production(issuer));
  const owner = new DiminuendoClient({ url: gateway.url, token: await issuer.token() });
  await owner.connect();
  await owner.manageMembers({ action: "add", userId: "eve", role: "viewer" });
  owner.close();
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, gateway.url);
  const dialog = page.getByRole("dialog", { name: "Sign in" });
  const field = dialog.getByLabel("Access token");
  await field.fill("wrong");
  await field.press("Enter");
  await dialog.getByRole("alert").waitFor();
  await field.fill(await issuer.token(3600, "eve"));
  await field.press("Enter");
  await page.getByText("An owner or administrator can change your role.").waitFor();
  await dialog.waitFor({ state: "detached" });
  expect(complaints).toEqual([]);
});

test("the page of a session waits for a sign-in, and keeps the conversation when the token expires", async () => {
  const issuer = await SignInIssuer.start();
  const gateway = await GatewayProcess.start(production(issuer));
  const browser = await useBrowser();
  const post = async (path: string, body: object) => {
    const headers = { authorization: `Bearer ${await issuer.token()}`, "content-type": "application/json" };
    return (await fetch(`${gateway.url}/api/v1/${path}`, { method: "POST", headers, body: JSON.stringify(body) })).json();
  };
  const { id } = (await post("sessions", { agentType: "echo" })) as { id: string };
  await post(`sessions/${id}/turns`, { text: "first" });
  const { page, complaints } = await openConsole(browser, `${gateway.url}/s/${id}`);
  const dialog = page.getByRole("dialog", { name: "Sign in" });
  const signIn = async (token: string) => {
    await dialog.getByLabel("Access token").fill(token);
    await page.keyboard.press("Enter");
  };
  await signIn("wrong");
  await dialog.getByRole("alert").waitFor();
  await signIn(await issuer.token(10));
  const prompts = page.locator(".prompt");
  await prompts.getByText("first").waitFor();
  // The gateway has closed the connection when the dialog gives its reason.
  await dialog.getByText("The token has expired").waitFor();
  expect(await prompts.innerText()).toContain("first");
  await signIn(await issuer.token());
  await dialog.waitFor({ state: "detached" });
  const field = page.getByRole("textbox", { name: "What should the agent do?" });
  await field.fill("second");
  await field.press("Enter");
  await page.locator(".turn.finished", { hasText: "second" }).waitFor();
  expect(await prompts.count()).toBe(2);
  // Preferences follow the person again, too.
  const otherDevice = new ConfigClient({ url: gateway.url, token: await issuer.token() });
  await otherDevice.set({ scope: "user", key: "console.theme", value: "dark" });
  otherDevice.close();
  await page.waitForFunction(() => document.documentElement.dataset["theme"] === "dark");
  expect(complaints).toEqual([]);
});

test("two people in one session see who has asked, answered and guided", async () => {
  const issuer = await SignInIssuer.start();
  const gateway = await GatewayProcess.start(production(issuer));
  const owner = new DiminuendoClient({ url: gateway.url, token: await issuer.token() });
  await owner.connect();
  await owner.manageMembers({ action: "add", userId: "eve", role: "member" });
  owner.close();
  const browser = await useBrowser();
  const signedIn = async (url: string, userId: string) => {
    const opened = await openConsole(browser, url);
    const dialog = opened.page.getByRole("dialog", { name: "Sign in" });
    await dialog.getByLabel("Access token").fill(await issuer.token(3600, userId));
    await opened.page.keyboard.press("Enter");
    await dialog.waitFor({ state: "detached" });
    return opened;
  };
  const ada = await signedIn(gateway.url, "ada");
  await ada.page.getByRole("textbox", { name: "Describe a task" }).fill("/hello Grace");
  await ada.page.keyboard.press("Enter");
  const permission = ada.page.getByRole("region", { name: "May the agent do this?" });
  await permission.waitFor();
  const eve = await signedIn(ada.page.url(), "eve");
  const field = eve.page.getByRole("textbox", { name: "Guide the agent while it works" });
  await field.fill("Be kind");
  await field.press("Enter");
  await ada.page.getByText("Guidance by eve").waitFor();
  await eve.page.getByText("Guidance by you").waitFor();
  await waitUntilRead(eve.page);
  await eve.page.getByRole("button", { name: "Run it", exact: true }).click();
  await ada.page.getByRole("log").getByText("allowed by eve").waitFor({ state: "attached" });
  await eve.page.getByRole("log").getByText("allowed by you").waitFor({ state: "attached" });
  await permission.waitFor({ state: "detached" });
  await eve.page.getByTitle("ada", { exact: true }).waitFor();
  expect([...ada.complaints, ...eve.complaints]).toEqual([]);
});
