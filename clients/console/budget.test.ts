import { readFile } from "node:fs/promises";
import { brotliDecompressSync, gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { ASSET_PACK, unpackAssets } from "../../server/transports/rest/pages/asset-pack.ts";
import { BUILT_CONSOLE } from "../../server/transports/rest/pages/built-files.ts";

const { assets } = unpackAssets(await readFile(new URL(ASSET_PACK, BUILT_CONSOLE)));
const contentOf = (name: string) => brotliDecompressSync(assets.get(name)?.brotli ?? "");
const MAX_BYTES = 80 * 1024;
/** Built-ins that Node.js has, but a browser of the build's `target` lacks. The build converts only syntax. */
const TOO_NEW = [
  /\b(?:URL\.parse|Promise\.try|RegExp\.escape|Error\.isError|Math\.sumPrecise|Iterator\.from|ReadableStream\.from)\(/g,
  /\.(?:fromBase64|toBase64|fromHex|toHex|getOrInsert|getOrInsertComputed|bytes)\(/g,
  /\.(?:(?:keys|values|entries)\(|matchAll\([^()]*)\)\.(?:map|filter|find|some|every|flatMap|reduce|forEach|take|drop|toArray)\(/g,
  /\b(?:Temporal\.[A-Z]|new (?:URLPattern|Float16Array|Intl\.DurationFormat)\b)/g,
];

/** Returns the scripts that are loaded with one, by name. */
async function loadedWith(name: string, found = new Map<string, string>()): Promise<Map<string, string>> {
  if (found.has(name)) return found;
  const code = contentOf(name).toString();
  found.set(name, code);
  for (const [, imported = ""] of code.matchAll(/(?:from|import)\s*"\.\/([^"]+)"/g)) await loadedWith(imported, found);
  return found;
}

test("the first page loads at most 80 KiB of compressed JavaScript, without colours, settings and operations", async () => {
  const page = await readFile(new URL("index.html", BUILT_CONSOLE), "utf8");
  const scripts = new Map<string, string>();
  for (const [, name = ""] of page.matchAll(/src="\/assets\/([^"]+\.js)"/g)) await loadedWith(name, scripts);
  const size = [...scripts.values()].reduce((sum, code) => sum + gzipSync(code, { level: 9 }).length, 0);
  expect(size).toBeLessThanOrEqual(MAX_BYTES);
  expect(size).toBeGreaterThan(30 * 1024);
  // Names that only the parts have that are loaded later.
  for (const name of ["hljs", "katex-mathml", "flowchart", "diminuendo_message_duration"])
    expect([...scripts.values()].join("")).not.toContain(name);
});

test("a review needs few scripts, and the pages of an account none of the console", async () => {
  expect((await loadedWith("review.js")).size).toBeLessThanOrEqual(10);
  expect([...(await loadedWith("account.js")).values()].join("")).not.toContain("session_synced");
});

test("formulas and diagrams add at most 2 MiB to the package, and come with their licences", async () => {
  const names = [...assets.keys()].filter((name) => /^(?:mermaid-|KaTeX_|typeset\.|draw-diagram\.)/.test(name));
  const sizes = names.map((name) => contentOf(name).length);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThanOrEqual(2 * 2 ** 20);
  const licences = await readFile(new URL("licenses.txt", BUILT_CONSOLE), "utf8");
  for (const name of ["## katex", "## mermaid", "## preact", "d3-shape"]) expect(licences).toContain(name);
});

test("the scripts use no built-in that is too new for the browsers that the build and the manual name", async () => {
  const textOf = (path: string) => readFile(new URL(path, import.meta.url), "utf8");
  expect(await textOf("vite.config.ts")).toContain('target: ["chrome123", "firefox128", "safari17.5"]');
  expect(await textOf("../../docs/guides/console.md")).toContain("Chrome 123, Firefox 128 or Safari 17.5");
  const found = [...assets.keys()].flatMap((name) => {
    const code = name.endsWith(".js") ? contentOf(name).toString() : "";
    return TOO_NEW.flatMap((pattern) => code.match(pattern) ?? []).map((call) => `${name}: ${call}`);
  });
  expect(found).toEqual([]);
});
