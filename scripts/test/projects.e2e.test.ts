import { execFileSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
/** Packages with their own tools and configuration. */
const PACKAGES = ["conformance/documents", "clients/typescript/runtimes"];

const ci = readFileSync(join(ROOT, ".ci/run"), "utf8");
const output = execFileSync(process.execPath, ["node_modules/vitest/vitest.mjs", "list", "--filesOnly", "--json"], { cwd: ROOT });
const listed = JSON.parse(String(output)) as { file: string; projectName: string }[];

test("every test file belongs to exactly one project", () => {
  const files = globSync("**/*[.-]test.{ts,tsx,js,mjs}", { cwd: ROOT, exclude: ["**/node_modules", "**/dist", ...PACKAGES] });
  expect(listed.map(({ file }) => relative(ROOT, file)).sort()).toEqual(files.sort());
});

test("CI runs every project, and the tests of the other packages", () => {
  const projects = Object.entries(manifest.scripts)
    .filter(([script]) => new RegExp(`npm (run )?${script}$`, "m").test(ci))
    .flatMap(([, command]) => command.match(/(?<=--project )\S+/g) ?? []);
  expect(projects).toEqual(expect.arrayContaining([...new Set(listed.map(({ projectName }) => projectName))]));
  for (const folder of PACKAGES) expect(ci).toContain(`npm test --prefix ${folder}`);
});
