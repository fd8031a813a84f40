import { expect, test } from "vitest";
import { RestClient } from "#sdk";
import { PASSWORD, Person, shareIdentityGateway } from "../../../server/test/fixtures/identity-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";
import { openAs } from "./open-as.ts";

const gateway = shareIdentityGateway();

let joined: Promise<Person> | undefined;

/** Returns the first owner, who has an account from the first call on. */
function owner(): Promise<Person> {
  joined ??= gateway().then((running) => running.owner());
  return joined;
}

test("a colleague joins by the link that an owner hands on, gets another role, and keeps only her name once removed", async () => {
  const opened = await openAs(await owner(), "/settings/members");
  const { page, complaints } = opened;
  await page.getByText("The only owner.").waitFor();
  await page.getByRole("button", { name: "Invite somebody" }).click();
  await page.getByLabel("Email address").fill("grace@example.com");
  await page.getByLabel("Role").selectOption("Viewer");
  await expectGoodPage(opened);
  await page.getByRole("button", { name: "Create the link" }).click();
  const link = await page.getByRole("textbox", { name: "Invitation link" }).inputValue();
  await page.getByRole("button", { name: "Done" }).click();
  await page.getByRole("button", { name: "Withdraw the invitation for grace@example.com" }).waitFor();

  const joining = await openConsole(await useBrowser(), link);
  await joining.page.getByLabel("Name").fill("Grace");
  await joining.page.getByLabel("Email address").fill("grace@example.com");
  await joining.page.getByLabel("New password").fill(PASSWORD);
  await joining.page.getByRole("button", { name: "Create account" }).click();
  await joining.page.getByText("You can read the shared sessions, but not give tasks").waitFor();

  const role = page.getByLabel("Role of grace@example.com");
  await role.selectOption("Member");
  await joining.page.getByText("To add an agent, ask an owner or admin of this tenant.").waitFor();
  await joining.page.getByRole("textbox", { name: "Describe a task" }).fill("/hello Ada");
  await joining.page.keyboard.press("Enter");
  await joining.page.locator(".prompt").waitFor();
  await expect.poll(() => role.inputValue()).toBe("member");
  await expectGoodPage(opened);
  const controls = joining.page.locator(".dock").getByRole("button");
  await controls.first().waitFor();
  await page.getByRole("button", { name: "Remove grace@example.com" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Remove" }).click();
  await joining.page.getByText(/^You are no longer a member of this tenant\./).waitFor();
  await expect.poll(() => joining.page.getByText("/hello Ada").or(controls).count()).toBe(0);
  await expect.poll(() => page.getByText("grace@example.com").count()).toBe(0);
  await page.goto(joining.page.url());
  await page.locator(".prompt").getByText("Grace", { exact: true }).waitFor();
  expect(complaints).toEqual([]);
});

test("an invitation for an unconfirmed address asks its member to sign in, and warns before a new account", async () => {
  const [{ url }, ada] = [await gateway(), await owner()];
  const rest = new RestClient({ url, token: await ada.token() });
  await new Person(url).join((await rest.invitations.create({ body: { role: "member" } })).body.token, "noa@example.com");
  const { page: joining } = await openConsole(await useBrowser(), `${url}/join#${await ada.invite("noa@example.com")}`);
  await joining.getByRole("button", { name: "That account is not mine" }).click();
  await joining.getByText("A new account takes noa@example.com").waitFor();
  await joining.getByRole("button", { name: "I have an account already" }).click();
  await joining.getByText("There is an account for noa@example.com already.").waitFor();
  await joining.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await joining.getByRole("button", { name: "Sign in and join" }).click();
  await joining.waitForURL(`${url}/`);
  expect((await rest.members.read({ userId: "noa@example.com" })).body).not.toHaveProperty("emailUnverified");
  await rest.members.delete({ userId: "noa@example.com" });
});

test("an API key is created after a new sign-in, which loses nothing that was typed", async () => {
  const running = await gateway();
  const ada = await owner();
  running.ageSessions();
  const opened = await openAs(ada, "/settings/keys");
  const { page } = opened;
  await page.getByText("There are no API keys yet.").waitFor();
  await page.getByRole("button", { name: "Create a key" }).click();
  const form = page.getByRole("dialog", { name: "New API key" });
  await form.getByRole("textbox", { name: "Name" }).fill("Nightly build");
  await form.getByLabel("Read sessions, their events").check();
  await expectGoodPage(opened);
  await form.getByRole("button", { name: "Create a key" }).click();
  await page.getByRole("dialog", { name: "Confirm that it is you" }).getByLabel("Password").fill(PASSWORD);
  await page.keyboard.press("Enter");
  const key = await page.getByRole("textbox", { name: "API key" }).inputValue();
  const response = await fetch(`${running.url}/api/v1/me`, { headers: { authorization: `Bearer ${key}` } });
  expect(await response.json()).toMatchObject({ email: "ada@example.com", permissions: ["session:read"] });
  await page.getByRole("button", { name: "Done" }).click();
  await page.getByText("Nightly build").waitFor();
  await page.getByRole("link", { name: "Roles" }).click();
  await page.getByText("Billing administrator").first().click();
  await expectGoodPage(opened);
});

test("a credential is stored, replaced and deleted, and its value is never shown", async () => {
  const running = await gateway();
  const ada = await owner();
  // Confirming an action ends the session with which a person began.
  await ada.signIn("ada@example.com");
  running.ageSessions();
  const opened = await openAs(ada, "/settings/credentials");
  const { page } = opened;
  await page.getByText("There are no credentials yet.").waitFor();
  await page.getByRole("button", { name: "Add a credential" }).click();
  const form = page.getByRole("dialog", { name: "New credential" });
  await form.getByRole("textbox", { name: "Name" }).fill("DEPLOY_KEY");
  await form.getByRole("textbox", { name: "Value" }).fill("a secret key\nof two lines");
  await expectGoodPage(opened);
  await form.getByRole("button", { name: "Save" }).click();
  await page.getByRole("dialog", { name: "Confirm that it is you" }).getByLabel("Password").fill(PASSWORD);
  await page.keyboard.press("Enter");
  await page.getByText("for nothing · not used yet").waitFor();
  await expectGoodPage(opened);
  const act = async (action: string) => {
    await page.getByRole("button", { name: "Actions for DEPLOY_KEY" }).click();
    await page.getByRole("button", { name: action }).click();
  };
  await act("Replace the value");
  expect(await page.getByRole("textbox", { name: "Value" }).inputValue()).toBe("");
  await page.getByRole("textbox", { name: "Value" }).fill("another");
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  expect(await page.content()).not.toContain("a secret key");
  await act("Delete");
  await page.getByRole("dialog").getByRole("button", { name: "Delete" }).click();
  await page.getByText("There are no credentials yet.").waitFor();
});

test("an owner opens a private session from its link, and the page follows when access is withdrawn and given again", async () => {
  const ada = await owner();
  // Opening requires a recent sign-in.
  await ada.signIn("ada@example.com");
  const creator = new Person(ada.url);
  await creator.join(await ada.invite("rita@example.com"), "rita@example.com");
  const rest = new RestClient({ url: ada.url, token: await creator.token() });
  const { id: sessionId } = (await rest.sessions.create({ body: { agentType: "coding-agent", name: "Salaries", visibility: "private" } }))
    .body;
  const { page } = await openAs(ada, `/s/${sessionId}`);
  await page.getByRole("link", { name: "Look among the private sessions" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Open" }).click();
  await page.getByRole("link", { name: "Salaries" }).getByRole("img", { name: "Private" }).waitFor();
  const conversation = page.getByText("Nothing has happened here yet.");
  await conversation.waitFor();
  await rest.sessionInvitations.uninvite({ sessionId, userId: "ada@example.com" });
  await page.getByRole("heading", { name: "There is no such session" }).waitFor();
  await rest.sessionInvitations.invite({ sessionId, userId: "ada@example.com" });
  await conversation.waitFor();
});
