import { expect, test } from "vitest";
import { runShell, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

const ANSWER = String.raw`From $5 to $10, with $\vec{v} = 50% + 1$ and $\wrong{x}$.[^a] A class [^a-z] stays.

\(\href{https://example.com}{x}\)

$$
y ${"+ x ".repeat(30)}
$$

1. Run:
   ~~~sh
   echo ${"word ".repeat(60)}
   ~~~

> [!WARNING]
> **注意：**热。

~~~mermaid
flowchart LR
  A[Cart] --> B[Total]
~~~

~~~mermaid
flowchart LR
  A[ --> B
~~~

![The chart](chart.svg) ![Elsewhere](https://example.com/a.png) [The report](WORKSPACE/report.txt:2)

[^a]: Measured.`.replaceAll("~~~", "```");

test("formulas, diagrams, alerts, footnotes and the workspace's files are shown within the page's policy", async () => {
  const gateway = await startTestGateway({ catalogue: shellAgents() });
  const client = await gateway.connect();
  const id = await client.createSession("shell");
  await client.join(id);
  const chart = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>';
  const workspace = await runShell(client, id, `echo '${chart}' > chart.svg; printf 'one\\nboi%s\\n' ler > report.txt; pwd`);
  await runShell(client, id, `echo ${Buffer.from(ANSWER.replace("WORKSPACE", workspace)).toString("base64")} | base64 -d`);
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}`);
  const answer = page.locator(".turn .prose").last();
  const widthOf = (name: string) => answer.getByRole("img", { name }).evaluate((image: HTMLImageElement) => image.naturalWidth);

  await answer.locator(".katex svg").waitFor();
  expect(await answer.locator(".katex-html").first().textContent()).toContain("50%+1");
  expect(await answer.locator("p").first().textContent()).toMatch(/^From \$5 to \$10, .* and \$\\wrong\{x\}\$\.1 A class \[\^a-z\] stays/);
  expect(await answer.locator(".formula a").count()).toBe(0);
  expect(await page.evaluate(async () => (await document.fonts.load("1em KaTeX_Main")).length)).toBe(1);
  expect(await answer.getByRole("note").locator("strong").allTextContents()).toEqual(["Warning", "注意："]);
  await expect.poll(() => widthOf("Diagram")).toBeGreaterThan(0);
  await answer.locator(".diagram", { hasText: "cannot be drawn" }).getByText("A[ --> B").waitFor();
  await expect.poll(() => widthOf("The chart")).toBe(40);
  expect(await answer.locator("img").count()).toBe(2);
  await answer.getByRole("link", { name: "Footnote 1" }).click();
  expect(await page.locator(":focus").textContent()).toContain("Measured.");

  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  const list = answer.locator("ol", { hasText: "Run:" });
  expect(await list.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  expect(await findings(page)).toEqual([]);
  await answer.getByRole("link", { name: "The report" }).click();
  await page.getByText("boiler").filter({ visible: true }).first().waitFor();
  expect(page.url()).toBe(`${gateway.url}/s/${id}/files/report.txt?line=2`);
  expect(complaints).toEqual([]);
});

test("code is not reported as copied if the browser rejects both ways to copy it", async () => {
  const gateway = await startTestGateway({ catalogue: shellAgents() });
  const client = await gateway.connect();
  const id = await client.createSession("shell");
  await client.join(id);
  await runShell(client, id, `echo ${Buffer.from("```\nls\n```\n").toString("base64")} | base64 -d`);
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}`);
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new DOMException("Denied", "NotAllowedError"));
    document.execCommand = () => false;
  });
  const button = page.locator(".turn .prose").last().locator(".code").getByRole("button");
  await button.click();
  await page.getByRole("alert").getByText("This browser does not let the page copy.").waitFor();
  expect(await button.textContent()).toBe("Copy");
});
