import { globSync, readFileSync } from "node:fs";
import { anchor } from "../../../packages/docs-page/anchor.ts";
import { contentsHtml, DOCS, markdownHtml, pageHtml } from "../../../packages/docs-page/docs-page.ts";
import { addressOfLink } from "../../../packages/docs-page/manual-links.ts";
import type { OpenApi } from "../../generate/openapi.ts";
import { type Page, tagPageName } from "../../generate/reference/page-links.ts";
import { ROOT } from "../bundles.ts";
import { basicOpenApi } from "./openapi-basic.ts";
import { previousOpenApi } from "./openapi-previous.ts";

const PROTOCOLS = ["gateway", "concordance"];
/** The manifest has the hashes of all generated files. */
const SOURCES = [
  "generated/manifest.json",
  "packages/docs-page/*",
  "scripts/build/web/{docs.ts,openapi-basic.ts,openapi-previous.ts,*.js,style.css}",
];

const MANUAL = `<p>The <a href="${DOCS}/manual">manual</a> has guides and the documentation of the SDKs. Language models read <a href="${DOCS}/llms.txt">llms.txt</a>.</p>\n`;

const SEARCH = `<search>
<label for="search">Search the reference</label>
<input id="search" type="search" autocomplete="off" spellcheck="false" placeholder="run_turn, permission, 4408 …">
<noscript><p>The search needs JavaScript. All pages are listed below.</p></noscript>
<p id="search-status" role="status"></p>
<ul id="search-results"></ul>
</search>
<script type="module" src="${DOCS}/reference/search.js"></script>
`;

const SAMPLES = `<script type="module" src="${DOCS}/reference/samples.js"></script>\n`;

const MAX_SUMMARY_LENGTH = 160;

/** Builds the HTML of the reference from its Markdown, and the variants of the OpenAPI documents. Paths are those below `/docs`. */
export function buildDocs(): { files: Map<string, string>; sources: string[] } {
  const index = readPage("Reference", "index");
  const chapters = chaptersOf(index);
  const files = new Map([["reference/search.json", searchIndex(chapters)]]);
  for (const page of [index, ...chapters.flatMap(({ pages }) => pages)]) {
    files.set(`reference/${page.path}.html`, `<!doctype html>\n${toHtml(page, chapters)}\n`);
  }
  for (const name of ["style.css", "search.js", "samples.js"]) files.set(`reference/${name}`, read(`scripts/build/web/${name}`));
  for (const protocol of PROTOCOLS) {
    const openapi = JSON.parse(read(`generated/openapi/${protocol}.json`)) as OpenApi;
    if (protocol === "gateway") files.set("redirects.json", JSON.stringify(redirects(openapi)));
    const previous = previousOpenApi(openapi);
    files.set(`openapi/${protocol}-3.0.json`, `${JSON.stringify(previous, null, 2)}\n`);
    files.set(`openapi/${protocol}-basic.json`, `${JSON.stringify(basicOpenApi(previous), null, 2)}\n`);
  }
  return { files, sources: globSync(SOURCES, { cwd: ROOT }) };
}

/** Reads the pages that the start page lists, by its headings. */
function chaptersOf(index: Page): Chapter[] {
  return index.markdown.split(/^## /m).flatMap((section) => {
    const pages = Array.from(section.matchAll(/^- \[(.+?)\]\(([\w/-]+)\.md\)/gm), ([, title = "", path = ""]) => readPage(title, path));
    return pages.length === 0 ? [] : { title: section.slice(0, section.indexOf("\n")), pages };
  });
}

/** Maps the page that each resource has in release 0.2 to that of its tag. */
function redirects({ paths }: OpenApi): [from: string, to: string][] {
  const pathOf = (name: string) => `reference/gateway/${tagPageName(name)}`;
  const operations = Object.values(paths).flatMap((item) => Object.values(item));
  const pairs = operations.map(({ operationId = "", tags: [tag = ""] = [] }) => {
    const resource = operationId.replace(/_.*/, "").replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ");
    return [pathOf(resource), pathOf(tag)] as const;
  });
  return [...new Map(pairs)].filter(([from, to]) => from !== to);
}

/** Reads a page, without the line that marks it as generated. */
function readPage(title: string, path: string): Page {
  return {
    title,
    path,
    markdown: read(`generated/reference/${path}.md`)
      .replace(/^<!--.*/, "")
      .trim(),
  };
}

function read(path: string): string {
  return readFileSync(ROOT + path, "utf8");
}

function toHtml(page: Page, chapters: readonly Chapter[]): string {
  const content = markdownHtml(page.markdown, (href) => addressOfLink(href, `generated/reference/${page.path}.md`, ""));
  const chapter = chapters.find(({ pages }) => pages.includes(page));
  const hasSamples = content.includes("<details");
  // A page of endpoints begins with a table of them.
  const contents = hasSamples ? "" : contentsHtml(page.markdown);
  return pageHtml({
    title: [page.title, chapter?.title, "Diminuendo"].filter((part) => part !== undefined).join(" · "),
    address: docsAddress(page.path),
    main: (page.path === "index" ? startPage(content) : contents + content) + (hasSamples ? SAMPLES : ""),
    navigation: chapters.map(({ title, pages }) => ({
      title,
      links: pages.map(({ title, path }) => ({ title, address: docsAddress(path) })),
    })),
  });
}

/** Adds the search to the start page, and links the documents that only a gateway has. */
function startPage(content: string): string {
  const linked = content.replaceAll(/<code>(\/docs\/openapi\/([^<]+))<\/code>/g, '<a href="$1">$2</a>');
  return linked.replace(/^(?=<h2 )/m, MANUAL + SEARCH);
}

function docsAddress(path: string): string {
  return path === "index" ? DOCS : `${DOCS}/reference/${path}`;
}

/** A group of pages. */
interface Chapter {
  title: string;
  pages: readonly Page[];
}

/** Section of the reference in the search index. */
interface SearchEntry {
  title: string;
  /** Title of the page and of its group. */
  page: string;
  /** Relative to `/docs/reference/`. */
  address: string;
  summary: string;
  /** Names of the fields and other table rows. */
  names: string;
}

/** Returns the search index of all pages as JSON, one entry per line. */
function searchIndex(chapters: readonly Chapter[]): string {
  const entries = chapters.flatMap((chapter) =>
    chapter.pages.flatMap(({ title, path, markdown }) => {
      const page = `${title} · ${chapter.title}`;
      const [intro = "", ...sections] = markdown.replaceAll(/^```[\s\S]*?^```$/gm, "").split(/^(?=##{1,2} )/m);
      return [searchEntry(intro, page, path, false), ...sections.map((section) => searchEntry(section, page, path, true))];
    }),
  );
  return `[\n${entries.map((entry) => JSON.stringify(entry)).join(",\n")}\n]\n`;
}

function searchEntry(section: string, page: string, path: string, hasAnchor: boolean): SearchEntry {
  const [heading = "", ...lines] = section.split("\n");
  const title = plainText(heading.replace(/^#+ /, ""));
  const paragraph = lines
    .join("\n")
    .split(/\n{2,}/)
    .find((text) => /^\n?[^\s|#-]/.test(text));
  const summary = plainText(paragraph ?? "")
    .replaceAll(/\s+/g, " ")
    .trim();
  const names = lines.flatMap((line) => /^\| `([^`]+)`/.exec(line)?.[1] ?? []);
  return {
    title,
    page,
    address: hasAnchor ? `${path}#${anchor(title)}` : path,
    summary: summary.length > MAX_SUMMARY_LENGTH ? `${summary.slice(0, MAX_SUMMARY_LENGTH)}…` : summary,
    names: names.join(" "),
  };
}

/** Removes links and code marks from Markdown. */
function plainText(markdown: string): string {
  return markdown.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1").replaceAll("`", "");
}
