import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { useGateway } from "../fixtures/shared-gateway.ts";
import { Page, ROOT } from "./page.ts";

const README = await Page.read("README.md");

test("the program runs as written and prints the answer", async () => {
  const { url } = await useGateway();
  expect(await README.runProgram("DiminuendoClient", url)).toBe("Hello there\n");
});

test("the README is short, and links to the index of the manual", () => {
  expect(README.text.split("\n").length).toBeLessThanOrEqual(110);
  expect(README.text).toContain("](docs/README.md)");
});

test("the excerpt is a whole declaration of the spec, without its description", () => {
  const spec = readFileSync(join(ROOT, "spec/gateway/client-messages.tsp"), "utf8");
  expect(spec).toContain(`*/\n${README.block("typespec", "model ")}\n`);
});

test("the README names the versions of Node that the package requires and installs", () => {
  expect(README.text).toContain(`Node ${manifest.engines.node.replace(/^>=/, "")} or newer`);
  expect(README.text).toContain(`installs Node ${Number.parseInt(manifest.devDependencies.node, 10)} `);
});

test("the index lists every page of the manual", async () => {
  const index = await Page.read("docs/README.md");
  const pages = globSync("**/*.md", { cwd: join(ROOT, "docs") });
  expect(pages.filter((path) => !index.text.includes(`](${path})`))).toEqual(["README.md"]);
});

test("the figures of the README are those of the benchmark", async () => {
  const figuresOf = (text: string) => text.match(/[\d,.]+ (ms\b|MiB)/g) ?? [];
  const measured = (await Page.read("docs/reference/benchmarks.md")).text.split("\n").map(figuresOf);
  const rows = README.text
    .split("\n")
    .map(figuresOf)
    .filter(({ length }) => length > 0);
  expect(rows).not.toEqual([]);
  for (const row of rows) expect(measured).toContainEqual(row);
});
