import { existsSync } from "node:fs";
import { glob, readdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { PATHS } from "../../../generated/gateway/paths.ts";
import manifest from "../../../package.json" with { type: "json" };
import { startTestGateway } from "../fixtures/test-gateway.ts";
import { ROOT } from "./page.ts";

/** Folders with generated, installed or recorded files. */
const EXCLUDED = /(?:^|\/)(?:node_modules|generated|dist|released|examples|traces|data|\.\w+)(?:\/|$)/;
/** Sources of the repository that pages name in backticks. */
const SOURCE = /`((?:server|concordance|clients|conformance|spec|scripts|packages|docs)\/[\w./*-]+)`/g;
/** Created by the steps that the manual describes. */
const CREATED = new Set(["spec/examples/CountFiles.json"]);

/** Texts whose links are relative to the generated page that includes them. */
const SHOWN_AS: Readonly<Record<string, string>> = { "spec/core/introduction.md": "generated/reference/gateway/core.md" };

const files: string[] = [];
for await (const path of glob("**/*.{md,test.ts}", { cwd: ROOT, exclude: (name) => EXCLUDED.test(name) })) files.push(path);
const texts = files.filter((path) => path.endsWith(".md")).map(async (path) => [path, await readFile(join(ROOT, path), "utf8")] as const);
const pages = new Map(await Promise.all(texts));

/** The anchors that GitHub gives to the headings of a page. */
function anchorsOf(text: string): string[] {
  const headings = text.replaceAll(/^```[\s\S]*?^```/gm, "").matchAll(/^#+ (.*)$/gm);
  return [...headings].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}

/** Whether a link leads to a file, and to a heading if it names one. */
async function isValid(link: string, page: string): Promise<boolean> {
  const [target = "", anchor] = link.split("#");
  const path = target === "" ? page : join(dirname(page), target);
  if (!existsSync(join(ROOT, path))) return false;
  return anchor === undefined || anchorsOf(await readFile(join(ROOT, path), "utf8")).includes(anchor);
}

test("every link of every page leads to a file and a heading", async () => {
  expect(pages.size).toBeGreaterThan(20);
  const broken: string[] = [];
  for (const [page, text] of pages) {
    // A link in a code span is an example.
    for (const [, link = ""] of text.replaceAll(/`!?\[[^`\n]*\)`/g, "").matchAll(/\]\(([^)\s]+)\)/g)) {
      if (!/^https?:/.test(link) && !(await isValid(link, SHOWN_AS[page] ?? page))) broken.push(`${page}: ${link}`);
    }
  }
  expect(broken).toEqual([]);
});

const manual = [...pages].filter(([page]) => /^(?:docs\/.*|README|CONTRIBUTING)(?:\.md)?$/.test(page));

test("every script, test file and source that the manual names exists", async () => {
  const missing: string[] = [];
  const scripts = new Set(Object.keys(manifest.scripts));
  for (const [page, text] of manual) {
    for (const [, script = ""] of text.matchAll(/npm run ([\w:]+)/g)) if (!scripts.has(script)) missing.push(`${page}: npm run ${script}`);
    const filters = [...text.matchAll(/npx vitest run ([^`\n]+?)(?= [ -]|[`\n])/g)].flatMap(([, names = ""]) => names.split(" "));
    for (const filter of filters)
      if (!files.some((path) => path.endsWith("test.ts") && path.includes(filter))) missing.push(`${page}: npx vitest run ${filter}`);
    for (const [, path = ""] of text.matchAll(SOURCE)) if (!(await exists(path))) missing.push(`${page}: ${path}`);
  }
  expect(missing).toEqual([]);
});

test("every workspace that a page packs exists", () => {
  const packed = [...pages.values()].flatMap((text) => [...text.matchAll(/npm pack (?:-w|--workspace) ([\w/-]+)/g)]);
  expect(new Set(packed.map(([, workspace]) => workspace))).toEqual(new Set(manifest.workspaces));
});

test.each([
  ["architecture", "server"],
  ["architecture", "server/features"],
  ["repositories", "server/repositories"],
])("the page on %s lists every folder of %s", async (page, path) => {
  const entries = await readdir(join(ROOT, path), { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory() && entry.name !== "testing");
  for (const { name } of folders) expect(pages.get(`docs/internals/${page}.md`)).toContain(`\`${name}/\``);
});

async function exists(path: string): Promise<boolean> {
  if (CREATED.has(path) || existsSync(join(ROOT, path))) return true;
  for await (const _found of glob(path, { cwd: ROOT })) return true;
  return false;
}

test("every address of the gateway that the manual names responds", async () => {
  const { url } = await startTestGateway();
  const named = manual.flatMap(([, text]) => [
    ...text.matchAll(/\(http:\/\/127\.0\.0\.1:8080(\/[\w./-]*)\)|`(\/(?:health|ready|metrics|docs|api\/v1)[\w./-]*)`/g),
  ]);
  const paths = new Set(named.map(([, linked, quoted]) => linked ?? quoted ?? "").filter((path) => path !== "/api/v1"));
  expect([...paths]).toEqual(expect.arrayContaining(["/docs", PATHS["Operations.health"], "/ready", "/metrics"]));
  for (const path of paths) expect([path, (await fetch(url + path)).status]).toEqual([path, path === PATHS["Mcp.send"] ? 405 : 200]);
});
