import { dirname } from "node:path";
import { expect, test } from "vitest";
import { RestClient, type Session } from "#sdk";
import { freePort } from "../../../scripts/test/free-port.ts";
import { createRepository, registerRepository, runShell, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";
import { SHOP } from "./vite-shop.ts";

test("Vite starts from the preview and updates a module in it, HTML is rendered, and neither can use the API", async () => {
  const folder = await createRepository(SHOP);
  const gateway = await startTestGateway({ catalogue: shellAgents(), env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const body = { agentType: "shell", name: "Shop", source: { repositoryId } };
  const { id } = (await (await gateway.request("POST", "/api/v1/sessions", { body })).json()) as Session;
  const client = await gateway.connect();
  await client.join(id);
  await runShell(client, id, "true");
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/?repository=${repositoryId}`);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await page.getByText("Review the proposed commands").click();
  await button("Edit").click();
  await page.getByLabel("Run command").fill("npm run -s dev");
  await button("Save").click();
  await button("Save").waitFor({ state: "detached" });
  await page.goto(`${gateway.url}/s/${id}/preview`);
  const heading = page.frameLocator("iframe:visible").getByRole("heading");
  await expect.poll(() => page.getByLabel("Run command").inputValue()).toBe("npm run -s dev");
  await page.getByLabel("Run command").fill("echo No such script; exit 3");
  await button("Start").click();
  await page.getByText("It exited with code 3.").waitFor();
  await page.getByText("No such script", { exact: true }).waitFor();
  await page.reload();
  await expect.poll(() => page.getByLabel("Run command").inputValue()).toBe("echo No such script; exit 3");
  await page.getByLabel("Run command").fill("npm run -s dev");
  await button("Start").click();
  await heading.getByText("Two mugs at /").waitFor();
  const port = await page.getByLabel("Port", { exact: true }).inputValue();

  // The mark is lost if the page loads again.
  await heading.evaluate((element) => element.setAttribute("data-mark", "kept"));
  await button("Show Preview below").click();
  await runShell(client, id, `sed -i s/Two/Three/ main.js; echo See http://localhost:${port}/cart`);
  await heading.getByText("Three mugs at /").waitFor();
  expect(await heading.getAttribute("data-mark")).toBe("kept");
  expect(await findingsInBothThemes(page)).toEqual([]);

  // The application cannot take the keys from a text field, but the person can give them to it.
  const composer = page.getByRole("textbox", { name: "What should the agent do?" });
  const coupon = page.frameLocator("iframe:visible").getByLabel("Coupon");
  await composer.click();
  const returned = await composer.evaluateHandle((field) => [new Promise((resolve) => field.addEventListener("focus", resolve))]);
  await page.keyboard.type("Add ");
  await coupon.evaluate((field) => field.focus());
  await returned.evaluate((promises) => Promise.all(promises).then(() => undefined));
  await page.keyboard.type("tea");
  await composer.hover({ position: { x: 5, y: 5 } });
  await coupon.click();
  await page.keyboard.type("FREE", { delay: 20 });
  expect([await composer.inputValue(), await coupon.inputValue()]).toEqual(["Add tea", "FREE"]);
  await page.getByLabel("Path or address").click();
  for (const key of ["Tab", "Tab", "Tab", "End", "!"]) await page.keyboard.press(key, { delay: 20 });
  expect(await coupon.inputValue()).toBe("FREE!");

  await page.getByRole("link", { name: `http://localhost:${port}/cart` }).click();
  await heading.getByText("Three mugs at /cart").waitFor();
  await page.getByLabel("Path or address").fill("orders");
  await page.keyboard.press("Enter");
  await heading.getByText("Three mugs at /orders").waitFor();
  const [tab] = await Promise.all([page.context().waitForEvent("page"), button("Open in a new tab").click()]);
  await tab.getByText("Three mugs at /orders").waitFor();
  await tab.close();
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(await findingsInBothThemes(page)).toEqual([]);
  expect(complaints).toEqual([]);

  const tryApi = () =>
    heading.evaluate(async (_, url) => {
      const read = (address: string) => fetch(address).then((response) => response.text(), String);
      await fetch(`${url}/api/v1/sessions`, { method: "POST", mode: "no-cors", body: '{"agentType": "shell"}' }).catch(String);
      const socket = new WebSocket(`${url.replace("http", "ws")}/ws`);
      const opening = new Promise((resolve) => ["open", "error"].map((type) => socket.addEventListener(type, () => resolve(type))));
      return { texts: (await read(`${url}/api/v1/sessions`)) + (await read("/api/v1/sessions")), socket: await opening };
    }, gateway.url);
  const refused = { texts: expect.not.stringContaining(id), socket: "error" };
  expect(await tryApi()).toEqual(refused);

  await page.goto(`${gateway.url}/s/${id}/files/report/index.html`);
  await heading.getByText("Sales").waitFor();
  expect(await tryApi()).toEqual(refused);
  expect(await (await gateway.request("GET", "/api/v1/sessions")).json()).toMatchObject({ items: [{ id }] });
  await page.getByRole("radio", { name: "Source" }).click();
  await page.locator(".source", { hasText: "<h1>Empty</h1>" }).waitFor();
});

test("the preview and the terminal name the host that the sandbox has rejected for a command, and offer to permit it", async () => {
  const gateway = await startTestGateway({
    catalogue: shellAgents(),
    env: { SANDBOX: "required", SANDBOX_HOSTS: "none", SANDBOX_GRANTABLE_HOSTS: "mirror.invalid" },
  });
  const id = await (await gateway.connect()).createSession("shell");
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/preview`);
  await page.getByText("No application is running").waitFor();
  const command = "git ls-remote https://packages.invalid/a; git ls-remote https://mirror.invalid/a; sleep 600";
  await gateway.request("POST", `/api/v1/sessions/${id}/processes`, { body: { command } });
  const note = page.getByRole("alert").getByText("The operator can permit it with SANDBOX_HOSTS=packages.invalid");
  await note.waitFor();
  await page.getByRole("button", { name: "Permit for this session" }).click();
  await page.getByText("It is now permitted for this session.").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  const other = await page.context().newPage();
  await other.goto(`${gateway.url}/s/${id}/terminal`);
  await other.getByRole("alert").getByText("SANDBOX_HOSTS=packages.invalid").waitFor();
  await other.getByRole("button", { name: "More actions" }).click();
  await other.getByRole("button", { name: "Permitted hosts" }).click();
  await other.getByRole("dialog").getByRole("button", { name: "Revoke mirror.invalid:443" }).click();
  for (const tab of [other, page]) await tab.getByText("Permit for this session").waitFor();
});

test("a preview follows a redirect to another port, keeps its storage through a restart, and names the session that has a port", async () => {
  const gateway = await GatewayProcess.start({ SANDBOX: "off" });
  const rest = new RestClient({ url: gateway.url });
  const [front, back] = [await freePort(), await freePort()];
  const visits = '<script>document.write("<h1>Visit " + (localStorage.n = Number(localStorage.n ?? 0) + 1) + "</h1>")</script>';
  const servers = `http.createServer((_, r) => r.writeHead(302, { location: "http://localhost:${back}/" }).end()).listen(${front}, "127.0.0.1");
    http.createServer((_, r) => r.end(atob("${btoa(`<!doctype html>${visits}`)}"))).listen(${back}, "127.0.0.1")`;
  const command = `${process.execPath} -e '${servers.replace("\n", "")}'`;
  const create = async (name: string) => (await rest.sessions.create({ body: { agentType: "echo", name } })).body.id;
  const [sessionId, second] = [await create("Shop"), await create("Second")];
  await rest.sessionProcesses.create({ sessionId, body: { command } });
  await expect.poll(async () => (await rest.sessionProcesses.list({ sessionId })).body.ports).toHaveLength(2);
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}/preview?port=${front}`);
  const heading = page.frameLocator("iframe:visible").getByRole("heading", { name: "Visit" });
  expect(await heading.innerText()).toBe("Visit 1");
  await gateway.restart();
  await page.reload();
  expect(await heading.innerText()).not.toBe("Visit 1");

  await page.goto(`${gateway.url}/s/${second}/preview`);
  await page.getByLabel("Run command").fill(command);
  await page.getByRole("button", { name: "Start", exact: true }).click();
  await page.getByText(`Port ${front} is taken by Shop.`).waitFor();
  await rest.sessions.delete({ sessionId });
});
