import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "./page.ts";

// Our packages and image are not published, so a command that fetches one by its name could run a stranger's code.

const FETCH =
  /\b(?:p?npx|bunx|uvx|(?:p?npm|yarn|bun|deno|pip[3x]?|uv|poetry) (?:tool |global )?(?:i|install|add|exec|dlx)|pipx run|(?:docker|podman) pull)/;
const OTHER_ARGUMENTS = /(?: +[\w@.=/-]+)*? +(?:--package=|["'])?/;
const OUR_NAME = /@?diminuendo(?![\w.*-]*\.(?:tgz|whl))/;
const BY_COMMAND = new RegExp(FETCH.source + OTHER_ARGUMENTS.source + OUR_NAME.source);
const BY_ADDRESS = /(?:\bnpm:|\b(?:npmjs|pypi|unpkg|jsdelivr|esm|ghcr|quay|docker)\.(?:com|org|net|sh|io)\/[\w/-]*)@?diminuendo/;
const BY_SETTINGS = /"(?:npx|bunx|uvx)",\s*"?args"?\s*[:=]\s*[[{][^\]}]*"@?diminuendo/;

const FOLDERS = [
  "clients",
  "concordance",
  "conformance",
  "deploy",
  "docs",
  "examples",
  "generated",
  "packages",
  "scripts",
  "server",
  "spec",
];
const SKIPPED = /^(?:node_modules|dist|released|\..*|registries\.e2e\.test\.ts)$/;
const TEXT = /(?:\.(?:md|html|txt|json|ya?ml|toml|tsx?|tsp|m?js|py|sh|service)|Dockerfile)$/;

/** Returns the first instruction of each kind that fetches one of our packages from a registry. */
function fetchesIn(text: string): string[] {
  if (!text.includes("diminuendo")) return [];
  return [BY_COMMAND, BY_ADDRESS, BY_SETTINGS].flatMap((pattern) => pattern.exec(text)?.[0] ?? []);
}

function filesBelow(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => !SKIPPED.test(name))
    .flatMap((entry) => (entry.isDirectory() ? filesBelow(join(folder, entry.name)) : join(folder, entry.name)));
}

const files = [...readdirSync(ROOT), ...FOLDERS.flatMap(filesBelow)].filter((path) => TEXT.test(path));
const read = (path: string): string => readFileSync(join(ROOT, path), "latin1");

test.each([
  ["npx diminuendo start", true],
  ["npx -y diminuendo-conformance@latest", true],
  ["npm install --save zod @diminuendo/sdk", true],
  ['pip install "diminuendo[test]"', true],
  ["docker pull diminuendo", true],
  ['import "npm:@diminuendo/sdk"', true],
  ['"command": "npx",\n"args": ["-y", "diminuendo", "acp"]', true],
  ["npm install diminuendo-sdk-1.2.3.tgz", false],
  ["npm install git+file:///path/to/diminuendo", false],
  ["npm install zod && diminuendo start", false],
])("%j fetches from a registry: %s", (text, fetches) => {
  expect(fetchesIn(text).length > 0).toBe(fetches);
});

test("no page, generated document or message fetches our packages from a registry", () => {
  expect(files).toEqual(expect.arrayContaining(["README.md", "generated/reference/index.md", "clients/cli/failure.ts"]));
  expect(files.flatMap((path) => fetchesIn(read(path)).map((found) => `${path}: ${found}`))).toEqual([]);
});

test("a page that runs our image says how to build it", () => {
  const pages = files.filter((path) => path.endsWith(".md") && /image: diminuendo|docker run[^`]* diminuendo\s/.test(read(path)));
  expect(pages).toContain("docs/operate/service.md");
  expect(pages.filter((path) => !/docker build|cluster\.md#docker-compose/.test(read(path)))).toEqual([]);
});
