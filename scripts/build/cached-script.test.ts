import { execFileSync } from "node:child_process";
import { globSync } from "node:fs";
import { mkdir, readFile, stat, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { ROOT } from "./bundles.ts";
import { splitScript } from "./cached-script.ts";

const CODE = `import { basename as nameOf } from "node:path";
const text = 'ä import("one") import.meta';
async function describe() {
  const { extname } = await import("node:path");
  return [text, nameOf(import.meta.url), extname("a.b"), typeof this, /script.js:\\d+/.exec(new Error().stack)].join();
}
export { describe as a };
`;
const MAIN = `import { saveCompiledCode } from "./packages/bundle/code-cache.js";
import { a } from "./server/dist/stage.mjs";
saveCompiledCode();
process.stdout.write(await a());
`;

test("a split module behaves as before, and is compiled again only if its source or its cached code has changed", async () => {
  const folder = await temporaryFolder();
  const { module, script } = splitScript(CODE, "script.js");
  await mkdir(join(folder, "server/dist"), { recursive: true });
  await symlink(join(ROOT, "packages"), join(folder, "packages"));
  await writeFile(join(folder, "server/dist/stage.mjs"), module);
  await writeFile(join(folder, "server/dist/script.js"), script);
  await writeFile(join(folder, "main.mjs"), MAIN);
  const run = (env: NodeJS.ProcessEnv = { NODE_COMPILE_CACHE: join(folder, "cache") }) =>
    execFileSync(process.execPath, [join(folder, "main.mjs")], { env, encoding: "utf8" });
  const expected = 'ä import("one") import.meta,stage.mjs,.b,undefined,script.js:5';
  expect([run({}), run()]).toEqual([expected, expected]);

  const [cached = ""] = globSync(join(folder, "cache/*/script-*"));
  const { mtimeMs } = await stat(cached);
  const code = await readFile(cached);
  expect(code.includes("extname"), "The cache has the functions that ran").toBe(true);
  expect([run(), (await stat(cached)).mtimeMs]).toEqual([expected, mtimeMs]);

  code.write("dirname", code.indexOf("extname"));
  await writeFile(cached, code);
  expect(run()).toBe(expected);
  await writeFile(join(folder, "server/dist/script.js"), script.replace("one", "two"));
  expect(run()).toBe(expected.replace("one", "two"));
});

test.each(["let count = 0;", "var count;"])("a module that exports `%s` is rejected", (declaration) => {
  expect(() => splitScript(`${declaration}\nexport { count as a };\n`, "script.js")).toThrow("exports variables: count");
});
