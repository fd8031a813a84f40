import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startTestGateway } from "../fixtures/test-gateway.ts";
import { Page, ROOT } from "./page.ts";

const README = await Page.read("README.md");

test("the program runs as written and prints the answer", async () => {
  const { url } = await startTestGateway();
  expect(await README.runProgram("DiminuendoClient", url)).toBe("Hello there\n");
});

test("the README is short and links to every page", async () => {
  expect(README.text.split("\n").length).toBeLessThanOrEqual(91);
  const pages = (await readdir(join(ROOT, "docs"))).filter((name) => name.endsWith(".md"));
  const contributing = await Page.read("CONTRIBUTING.md");
  for (const name of pages) expect(README.text + contributing.text, name).toContain(`](docs/${name})`);
});

test("the headline figures are those of the benchmarks page", async () => {
  const { text } = await Page.read("docs/reference/benchmarks.md");
  const figures = [...README.text.matchAll(/^\| .* \| ([\d,.]+)(?: per second| ms| KiB) \|$/gm)].map(([, figure = ""]) => figure);
  expect(figures).toHaveLength(3);
  for (const figure of figures) expect(text).toContain(`| ${figure} `);
});
