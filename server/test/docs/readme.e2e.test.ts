import { globSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { useGateway } from "../fixtures/shared-gateway.ts";
import { Page, ROOT } from "./page.ts";

const README = await Page.read("README.md");

test("the program runs as written and prints the answer", async () => {
  const { url } = await useGateway();
  expect(await README.runProgram("DiminuendoClient", url)).toBe("Hello there\n");
});

test("the README is short, and links to the index of the manual", () => {
  expect(README.text.split("\n").length).toBeLessThanOrEqual(80);
  expect(README.text).toContain("](docs/README.md)");
});

test("the index lists every page of the manual", async () => {
  const index = await Page.read("docs/README.md");
  const pages = globSync("**/*.md", { cwd: join(ROOT, "docs") });
  expect(pages.filter((path) => !index.text.includes(`](${path})`))).toEqual(["README.md"]);
});

test("the README links to the measured figures, and repeats none", () => {
  expect(README.text).toContain("](docs/reference/benchmarks.md)");
  expect(README.text).not.toMatch(/\d (×|ms\b|MiB)/);
});
