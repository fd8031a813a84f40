import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { releasesWith } from "./releases.ts";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const { version, workspaces } = JSON.parse(read("package.json"));

test("all packages have the version of the gateway", () => {
  const { packages } = JSON.parse(read("package-lock.json"));
  for (const folder of workspaces) expect(JSON.parse(read(`${folder}/package.json`)).version, folder).toBe(version);
  for (const folder of ["", ...workspaces]) expect(packages[folder].version, `"${folder}" in package-lock.json`).toBe(version);
  for (const file of ["pom.xml", "README.md"]) expect(read(`clients/java/${file}`)).toContain(`<version>${version}</version>`);
  expect(read("clients/python/pyproject.toml")).toContain(`\nversion = "${version}"\n`);
});

test("the API documents have the version, and that of their protocol", () => {
  const paths = globSync("generated/{openapi,asyncapi,openrpc}/*.json", { cwd: new URL("../../", import.meta.url) });
  expect(paths).not.toEqual([]);
  for (const path of paths) expect(JSON.parse(read(path)).info, path).toMatchObject({ version, "x-protocol-version": 1 });
});

test.each([
  ["go", "transport.go"],
  ["java", "src/main/java/diminuendo/Call.java"],
  ["python", "src/diminuendo/_http.py"],
  ["typescript", "src/rest/rest-transport.ts"],
])("the User-Agent in clients/%s/%s has the version", (sdk, file) => {
  expect(read(`clients/${sdk}/${file}`)).toContain(`"diminuendo-${sdk}/${version}"`);
});

test("this version is the latest release of the changelog, and its data is recorded", async () => {
  expect(/^## (\d\S+) \(/m.exec(read("CHANGELOG.md"))?.[1]).toBe(version);
  expect(await releasesWith("expected.json")).toContain(version);
});
