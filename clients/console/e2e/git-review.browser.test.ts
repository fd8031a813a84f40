import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { createRepository, git, registerRepository, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { DESK, expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

const CART = "export function total(items) {\n  let sum = 0;\n  for (const { price } of items) sum += price;\n  return sum;\n}\n";

test("a task on a folder with uncommitted work ends as a reviewed commit on a branch of that folder", async () => {
  const folder = await createRepository({ "cart.js": CART, "deploy.sh": "echo deploy\n", "old name.md": "# Shop\n" });
  await writeFile(join(folder, "notes.md"), "Quantities are ignored.\n");
  const gateway = await startTestGateway({ catalogue: shellAgents(), env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/repositories`);
  const dialog = page.getByRole("dialog");
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await button("Add a repository").click();
  await button(dirname(folder)).click();
  await button("project git repository").click();
  expect(await findings(page)).toEqual([]);
  await button("Add").click();
  await page.getByText(`${folder} · main`).waitFor();
  await button("Set-up of project").click();
  await dialog.getByLabel("Set-up command").fill("echo installed 3 packages");
  expect(await findings(page)).toEqual([]);
  await button("Save").click();
  await dialog.waitFor({ state: "detached" });

  const { items } = (await (await gateway.request("GET", "/api/v1/repositories")).json()) as { items: { id: string }[] };
  await page.goto(`${gateway.url}/?repository=${items[0]?.id}`);
  await page.getByRole("button", { name: /^Options/ }).click();
  expect(await page.getByLabel("Include my 1 uncommitted file").isChecked()).toBe(false);
  await page.getByLabel("Include my 1 uncommitted file").check();
  await page.getByText("The agent gets notes.md.").waitFor();
  await page.getByLabel("Agent", { exact: true }).selectOption("shell");
  const task = "sed -i 's/+= price/+= price * 2/' cart.js; chmod +x deploy.sh; mv old*.md new.md; mkdir .husky; echo ls > .husky/pre-push";
  await page.getByRole("textbox").fill(task);
  await page.keyboard.press("Enter");
  await button("Rewind").waitFor();
  await page.locator(".process summary").click();
  await page.locator(".process pre", { hasText: "installed 3 packages" }).waitFor();

  await page.getByRole("link", { name: /^Changes \d/ }).click();
  await page.locator(".diff-cell.added", { hasText: "price * 2" }).waitFor();
  const review = await page.locator(".changes").innerText();
  for (const fact of ["5 changed files", "your own change", "file → executable", "renamed from old name.md", "git hook"])
    expect(review).toContain(fact);
  await button("Tree of changed files").click();
  await page.getByRole("treeitem", { name: /^cart\.js/ }).click();
  await page.keyboard.press("h");
  await page.locator(".diff-cell.removed :focus").waitFor();
  await page.keyboard.press("v");
  await page.getByText("1 of 5 viewed").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.setViewportSize(DESK);
  await button("Merge into my folder").waitFor();
  await button("Other ways").click();
  await button("Bring branch to my folder").click();
  await dialog.getByLabel("Commit message").fill("Count quantities");
  await dialog.getByLabel(".husky/pre-push").uncheck();
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole("button", { name: "Bring branch to my folder" }).click();
  const branch = (await dialog.getByText(/^git switch /).innerText()).replace("git switch ", "");
  expect(branch).toMatch(/^diminuendo\/sed-i-s-price-price-[0-9a-f]{8}$/);
  expect(await git(folder, "log", "--format=%s", branch)).toBe("Count quantities\nFirst commit");
  expect(await git(folder, "ls-tree", "--name-only", branch)).toBe("cart.js\ndeploy.sh\nnew.md");
  expect(await git(folder, "status", "--short", "--branch")).toBe("## main\n?? notes.md");
  expect(await readFile(join(folder, "cart.js"), "utf8")).toBe(CART);
  await button("Done").click();
  // The choice is remembered for the file that is left.
  await page.locator(".page-header .primary", { hasText: "Bring branch to my folder" }).waitFor();

  await page.getByText(`You brought the branch ${branch} to the folder`).waitFor();
  await button("Rewind").click();
  await dialog.getByText("Commits that were pushed or brought to your folder stay there.").waitFor();
  await dialog.getByText(".husky/pre-push").waitFor();
  await dialog.getByRole("button", { name: "Rewind" }).click();
  await page.getByRole("link", { name: "Changes 1" }).waitFor();
  expect(complaints).toEqual([]);
});

test("the changes follow an edit from outside, a commit of the same files, a base that has moved, and an edit while offline", async () => {
  const folder = await createRepository();
  const gateway = await startTestGateway({ catalogue: shellAgents(), env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { id } = await registerRepository(gateway, { kind: "folder", location: folder });
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/?repository=${id}`);
  let whileOffline: (() => Promise<void>) | null = null;
  await page.routeWebSocket(/\/ws$/, (socket) => {
    // Only from the turn's start on, because the page may reconnect after a jump of its clock.
    let isLosing = false;
    socket.connectToServer().onMessage(async (message) => {
      isLosing ||= whileOffline !== null && message.includes('"type":"turn_started"');
      if (!isLosing) return socket.send(message);
      if (!message.includes('"type":"turn_complete"')) return;
      await whileOffline?.();
      whileOffline = null;
      await socket.close({ code: 1012 });
    });
  });
  await page.reload();
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.clock.install();
  const pending = new Set<object>();
  page.on("request", (request) => request.url().includes("/api/") && pending.add(request));
  page.on("response", (response) => pending.delete(response.request())).on("requestfailed", (request) => pending.delete(request));
  const send = async (command: string) => {
    await page.locator("textarea").first().fill(command);
    await page.keyboard.press("Enter");
  };
  const changes = page.locator(".changes");
  await page.getByLabel("Agent", { exact: true }).selectOption("shell");
  await Promise.all([page.waitForResponse(/changes\?.*fetch=true/), send("pwd > place.txt")]);
  const workspace = /\/.*/.exec(await page.locator(".diff-cell.added", { hasText: "workspace" }).innerText())?.[0] ?? "";
  expect(workspace).toMatch(/workspace$/);
  await page.getByRole("button", { name: "Rewind", exact: true }).waitFor();

  await writeFile(join(workspace, "edited.txt"), "From an editor\n");
  await send("true");
  await changes.getByText("2 changed files").waitFor();

  await send("git add edited.txt; git commit -qm 'Keep the edit'");
  await changes.getByText("Keep the edit").waitFor({ state: "attached" });

  await git(folder, "pull", "--ff-only", workspace, "HEAD");
  // A jump of the clock would make a running request time out.
  const afterPolling = () => page.clock.fastForward(pending.size === 0 ? 30_000 : 0).then(() => changes.innerText());
  await expect.poll(afterPolling, { interval: 1000 }).toContain("1 changed file");

  whileOffline = () => writeFile(join(workspace, "later.txt"), "After the turn's checkpoint\n");
  await send("echo 1 > turn.txt");
  await changes.getByText("3 changed files").waitFor();
  expect(complaints).toEqual([]);
});
