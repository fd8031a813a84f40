import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_PAGES } from "../../../../packages/docs-page/manual-files.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";

const GENERATED = new URL("../../../../generated/", import.meta.url);
const PAGES = filesIn("../server/dist/docs/reference/").flatMap((file) => (file.endsWith(".html") ? [addressOf(file)] : []));
const MANUAL = [
  "/docs/manual",
  ...filesIn("../docs/").flatMap((file) => (/\/.+\.md$/.test(file) ? [`/docs/${file.replace(/\.md$/, "")}`] : [])),
  ...Object.keys(PACKAGE_PAGES).map((name) => `/docs/packages/${name}`),
];
const DOCUMENTS = ["openapi/", "../server/dist/docs/openapi/", "asyncapi/", "openrpc/", "json-schema/"].flatMap((folder) =>
  filesIn(folder).map((file) => `/docs/${basename(folder)}/${file}`),
);

/** Files below a folder of what is generated, by their paths in it. */
function filesIn(folder: string): string[] {
  const url = new URL(folder, GENERATED);
  return readdirSync(url, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => `${parentPath.replace(/\/?$/, "/")}${name}`.slice(url.pathname.length));
}

function addressOf(file: string): string {
  return file === "index.html" ? "/docs" : `/docs/reference/${file.replace(/\.html$/, "")}`;
}

test("pages and documents come without a token, each as what it is, and pages may load only files of this gateway", async () => {
  const gateway = await useGateway({ withTokens: true });
  expect(PAGES.length).toBeGreaterThan(20);
  expect(DOCUMENTS.length).toBeGreaterThan(200);
  for (const path of PAGES) {
    const response = await gateway.request("GET", path);
    expect([path, response.status, response.headers.get("content-type")]).toEqual([path, 200, "text/html; charset=utf-8"]);
    expect(response.headers.get("content-security-policy")).toBe(
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    );
    expect(response.headers.get("x-content-type-options")).toBe("nosniff");
    expect(await response.text()).not.toMatch(
      /<script(?! type="module" src="[./]*docs\/reference\/(?:search|samples|navigation)\.js"><\/script>)|style=|https?:\/\/(?!127\.0\.0\.1|www\.w3\.org|agentclientprotocol)[\w.-]+\.(js|css)/,
    );
  }
  for (const path of [...DOCUMENTS, "/docs/protocol.json"]) {
    const response = await gateway.request("GET", path);
    expect([path, response.status, response.headers.get("content-type")]).toEqual([path, 200, "application/json; charset=utf-8"]);
    await response.json();
  }
  expect((await gateway.request("HEAD", "/docs")).status).toBe(200);
});

test("the search index leads to every section, and the examples of the start page use the address of this gateway", async () => {
  const gateway = await useGateway({ withTokens: true });
  const index = (await (await gateway.request("GET", "/docs/reference/search.json")).json()) as { title: string; address: string }[];
  const pages = new Map<string, string>();
  for (const { address } of index) {
    const [page = "", anchor] = address.split("#");
    const text = pages.get(page) ?? (await (await gateway.request("GET", `/docs/reference/${page}`)).text());
    pages.set(page, text);
    if (anchor !== undefined) expect(text.includes(` id="${anchor}"`), address).toBe(true);
  }
  expect(pages.size).toBe(PAGES.length - 1);
  expect(index.map(({ title }) => title)).toEqual(
    expect.arrayContaining(["run_turn", "turn_complete", "POST /api/v1/sessions", "config/get"]),
  );
  const startPage = await (await gateway.request("GET", "/docs")).text();
  expect(startPage).toContain(`api=${gateway.url}/api/v1`);
});

test("every link of every page leads somewhere, down to the heading", async () => {
  const gateway = await useGateway({ withTokens: true });
  const texts = new Map<string, string>();
  const read = async (path: string) => {
    const found = texts.get(path) ?? (await (await gateway.request("GET", path)).text());
    texts.set(path, found);
    return found;
  };
  const idsByPath = new Map<string, string[]>();
  const idsOf = async (path: string) => {
    const found = idsByPath.get(path) ?? [...(await read(path)).matchAll(/ id="([^"]+)"/g)].map(([, id = ""]) => id);
    idsByPath.set(path, found);
    return found;
  };
  const statuses = new Map<string, number>();
  const statusOf = async (path: string) => {
    const found = statuses.get(path) ?? (await gateway.request("GET", path)).status;
    statuses.set(path, found);
    return found;
  };
  const broken: string[] = [];
  for (const page of [...PAGES, ...MANUAL]) {
    const text = await read(page);
    const ids = await idsOf(page);
    expect([page, ids.filter((id, at) => ids.indexOf(id) !== at)]).toEqual([page, []]);
    for (const href of new Set(Array.from(text.matchAll(/(?:href|src)="(?!data:|https?:)([^"]+)"/g), ([, href = ""]) => href))) {
      const { pathname: target, hash } = new URL(href, `${gateway.url}${page}`);
      const fragment = hash === "" ? undefined : hash.slice(1);
      if (!target.startsWith("/docs")) broken.push(`${page}: ${href}`);
      else if ((await statusOf(target)) !== 200) broken.push(`${page}: ${href}`);
      else if (fragment !== undefined && !(await idsOf(target)).includes(fragment)) broken.push(`${page}: ${href}`);
    }
  }
  expect(broken).toEqual([]);
});

test("llms.txt leads to the Markdown of every page of the manual and the reference, and no link of them is broken", async () => {
  const gateway = await useGateway({ withTokens: true });
  const found = new Set([`${gateway.url}/llms.txt`]);
  for (const url of found) {
    const response = await gateway.request("GET", new URL(url).pathname);
    const text = await response.text();
    expect([url, response.status]).toEqual([url, 200]);
    if (!/\.(md|txt)$/.test(url)) continue;
    for (const [, target = ""] of text.replaceAll(/^```[\s\S]*?^```$|`[^`\n]*`/gm, "").matchAll(/\]\(([^)#]+)/g)) {
      const { href } = new URL(target, url);
      if (href.startsWith(gateway.url)) found.add(href);
    }
  }
  // The Markdown of an endpoint or type is a section of the page that lists it.
  const files = PAGES.map((page) => page.split("/", 5).join("/"));
  const pages = [...MANUAL, ...files].filter((page) => page !== "/docs").map((page) => `${gateway.url}${page}.md`);
  expect(pages.filter((page) => !found.has(page) && !page.endsWith("/manual.md"))).toEqual([]);
  const index = await (await gateway.request("GET", "/docs/llms.txt")).text();
  expect(index).toMatch(/^# Diminuendo\n\n> /);
  expect(index).toContain(`- [Rewind](${gateway.url}/docs/guides/rewind.md): undo turns`);
});
