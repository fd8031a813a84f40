import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Browser, Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import type { AuditEntry } from "../../generated/gateway/types.ts";
import { freePort } from "../../scripts/test/free-port.ts";
import { CommandProcess } from "../cli/testing/command-process.ts";
import { addAuthenticator, openConsole } from "../console/e2e/console-page.ts";
import { useBrowser } from "../testing/browser.ts";

const PASSWORD = "correct horse battery staple";

/** Runs `npm start` as docs/operate/sign-in.md has it. Returns the address, and the link for the first owner. */
async function npmStart(folder: string): Promise<{ url: string; link: string }> {
  const port = await freePort();
  const url = `http://localhost:${port}`;
  const env = { NODE_ENV: "production", PUBLIC_URL: url, PORT: String(port), HOST: "127.0.0.1", DATA_DIR: join(folder, "data") };
  const { PATH, HOME } = process.env;
  // A group of its own, because npm does not pass every signal on to the gateway.
  const child = spawn("npm", ["start"], { env: { PATH, HOME, ...env }, stdio: ["ignore", "pipe", "inherit"], detached: true });
  onTestFinished(async () => {
    const ended = once(child, "close");
    process.kill(-(child.pid as number), "SIGTERM");
    await ended;
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  return { url, link: await lineOf(child, /\S+\/join#\S+/) };
}

/** Waits for a part of the standard output. */
function lineOf({ stdout }: ChildProcess, pattern: RegExp): Promise<string> {
  return new Promise((resolve) => {
    createInterface({ input: stdout as NonNullable<typeof stdout> }).on("line", (line) => {
      const [found] = pattern.exec(line) ?? [];
      if (found !== undefined) resolve(found);
    });
  });
}

/** Creates an account by an invitation, in its own browser profile. */
async function accept(browser: Browser, link: string, name: string): Promise<Page> {
  const { page } = await openConsole(browser, link);
  await page.getByLabel("Name").fill(name);
  await page.getByLabel("Email address").fill(`${name}@acme.example`);
  await page.getByLabel("New password").fill(PASSWORD);
  await page.getByRole("button", { name: "Create account" }).click();
  await page.getByRole("textbox", { name: "Describe a task" }).waitFor();
  return page;
}

/** Adds a passkey to the account, and signs in with it. */
async function usePasskey(page: Page, url: string): Promise<void> {
  await page.goto(`${url}/account`);
  await addAuthenticator(page);
  await page.getByRole("button", { name: "Add a passkey" }).click();
  await page.getByText("Added on").waitFor();
  await page.getByRole("button", { name: "Sign out" }).click();
  await page.getByRole("button", { name: "Sign in with a passkey" }).click();
  await page.waitForURL(`${url}/`);
}

test("a team of three starts without an identity provider, and finds in the audit what it did", async () => {
  const folder = await mkdtemp(join(tmpdir(), "team-"));
  const { url, link } = await npmStart(folder);
  const browser = await useBrowser();
  const env = { DIMINUENDO_URL: url, XDG_CONFIG_HOME: folder };
  const run = async (args: string[], token = "") => {
    const { code, output, errors } = await new CommandProcess(args, { env: { ...env, DIMINUENDO_TOKEN: token } }).result;
    expect(code, `${args.join(" ")}: ${errors}`).toBe(0);
    return output.trim();
  };

  const ada = await accept(browser, link, "ada");
  // She has kept the link.
  await ada.goto(link);
  await ada.getByRole("link", { name: "I have an account already" }).click();
  await ada.waitForURL(`${url}/`);
  await usePasskey(ada, url);
  const login = new CommandProcess(["login"], { env });
  await ada.goto(await lineOf(login.child, /http\S+/));
  await ada.getByRole("button", { name: "Continue" }).click();
  await ada.getByRole("button", { name: "Allow" }).click();
  expect(await login.result).toMatchObject({ code: 0, errors: "" });

  const invite = async (name: string) => accept(browser, await run(["invitations", "create", "--email", `${name}@acme.example`]), name);
  await Promise.all(["jonas", "mira"].map(invite));
  await run(["roles", "set", "support", "--description", "Reads conversations", "--permission", "session:read"]);
  const [jonas = ""] = /^\S+(?= +member +jonas@)/m.exec(await run(["members", "list"])) ?? [];
  expect(await run(["members", "set-role", jonas, "support"])).toMatch(/ support +jonas@/);

  const permissions = ["session:create", "session:read", "session:write"].flatMap((name) => ["--permission", name]);
  const key = await run(["keys", "create", "CI", ...permissions]);
  expect(await run(["run", "Hello", "--agent", "echo"], key)).toBe("Hello");

  const { page: laptop } = await openConsole(browser, `${url}/sign-in`, { userAgent: "Firefox, Windows" });
  await laptop.getByLabel("Email address").fill("ada@acme.example");
  await laptop.getByLabel("Password").fill(PASSWORD);
  await laptop.getByRole("button", { name: "Sign in", exact: true }).click();
  await laptop.getByRole("textbox", { name: "Describe a task" }).waitFor();
  await ada.goto(`${url}/account`);
  await ada.locator(".setting", { hasText: "Firefox, Windows" }).getByRole("button", { name: "Sign out" }).click();
  await laptop.waitForURL(/sign-in/);

  const audit = async () => {
    const entries = (await run(["audit", "--json"])).split("\n").map((line) => JSON.parse(line) as AuditEntry);
    return entries.map(({ type }) => type);
  };
  const expected = {
    "member.added": 1,
    "invitation.accepted": 2,
    "role.created": 1,
    "member.role_changed": 1,
    "api_key.created": 1,
    "session.created": 1,
    // With the passkey, on the command line and on the laptop.
    "member.signed_in": 3,
    "member.signed_out": 2,
  };
  const count = (types: readonly string[]) =>
    Object.fromEntries(Object.keys(expected).map((type) => [type, types.filter((other) => other === type).length]));
  await expect.poll(async () => count(await audit())).toEqual(expected);
});
