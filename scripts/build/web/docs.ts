import { globSync, readFileSync } from "node:fs";
import hljs from "highlight.js";
import { anchor } from "../../../packages/docs-page/anchor.ts";
import { contentsHtml, DOCS, markdownHtml, pageHtml } from "../../../packages/docs-page/docs-page.ts";
import { addressOfLink, sectionAddress } from "../../../packages/docs-page/manual-links.ts";
import type { OpenApi } from "../../generate/openapi.ts";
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
<input id="search" type="search" autocomplete="off" spellcheck="false" placeholder="upload a file, run_turn, 4408 …">
<noscript><p>The search needs JavaScript. All pages are listed below.</p></noscript>
<p id="search-status" role="status"></p>
<ul id="search-results"></ul>
</search>
<script type="module" src="${DOCS}/reference/search.js"></script>
`;

const SAMPLES = `<script type="module" src="${DOCS}/reference/samples.js"></script>\n`;

/** Factors for the search: the pages that the first calls link to are the most wanted, and types the least. */
const WEIGHTS = { firstCalls: 1.4, gateway: 1, concordance: 0.8, types: 0.5 };

interface Page {
  /** Name in the navigation. For an endpoint, it is the purpose. */
  title: string;
  /** Address relative to `/docs/reference/`. */
  path: string;
  markdown: string;
  /** The endpoints or types of its Markdown file, which are pages of their own. */
  children: readonly Page[];
}

/** Builds the HTML of the reference from its Markdown, and the variants of the OpenAPI documents. Paths are those below `/docs`. */
export function buildDocs(): { files: Map<string, string>; sources: string[] } {
  const index = readPage("Reference", "index");
  const chapters = chaptersOf(index);
  const files = new Map([["reference/search.json", searchIndex(index, chapters)]]);
  for (const parent of [index, ...chapters.flatMap(({ pages }) => pages)]) {
    for (const page of [parent, ...parent.children])
      files.set(`reference/${page.path}.html`, `<!doctype html>\n${toHtml(page, parent, chapters)}\n`);
  }
  for (const name of globSync("*.{css,js}", { cwd: `${ROOT}scripts/build/web` }))
    files.set(`reference/${name}`, read(`scripts/build/web/${name}`));
  for (const protocol of PROTOCOLS) {
    const openapi = JSON.parse(read(`generated/openapi/${protocol}.json`)) as OpenApi;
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

/** Reads a page, without the line that marks it as generated. A link replaces each section that becomes a page. */
function readPage(title: string, path: string): Page {
  const file = read(`generated/reference/${path}.md`).replace(/^<!--.*\s*/, "");
  const purposes = new Map(Array.from(file.matchAll(/^\| \[(.+?)\]\(#(.+?)\)/gm), ([, purpose, id]) => [id, purpose]));
  const children: Page[] = [];
  const sections = file.split(/^(?=## )/m).map((section) => {
    const [, name = ""] = /^## (.+)/.exec(section) ?? [];
    const id = anchor(name);
    if (name === "" || sectionAddress(docsAddress(path), id).includes("#")) return section;
    const markdown = section.replaceAll(/^#(?=#)/gm, "");
    children.push({ title: plainText(purposes.get(id) ?? name), path: `${path}/${id}`, markdown, children: [] });
    return purposes.has(id) ? "" : `- [${name}](#${id})\n`;
  });
  return { title, path, markdown: sections.join(""), children };
}

function read(path: string): string {
  return readFileSync(ROOT + path, "utf8");
}

/** Renders a page. @param parent the page of its Markdown file, which can be itself */
function toHtml(page: Page, parent: Page, chapters: readonly Chapter[]): string {
  const address = docsAddress(parent.path);
  const resolve = (href: string) =>
    href.startsWith("#") ? sectionAddress(address, href.slice(1)) : addressOfLink(href, `generated/reference/${parent.path}.md`, "");
  const html = markdownHtml(page.markdown, resolve, codeHtml);
  const content =
    page === parent
      ? // The link to a child has the anchor of its section, which `navigation.js` follows.
        html.replaceAll(new RegExp(`(?<=<(?:td|li)><a )(?=href="${address}/([\\w-]+)")`, "g"), 'id="$1" ')
      : `<a href="${address}">${parent.title}</a>\n${html}`;
  const chapter = chapters.find(({ pages }) => pages.includes(parent));
  const linksOf = (listed: Page) =>
    [listed, ...(listed === parent && !isTypes(parent) ? parent.children : [])].map(({ title, path }) => ({
      title,
      address: docsAddress(path),
      isNested: path !== listed.path,
    }));
  return pageHtml({
    title: [page.title, chapter?.title, "Diminuendo"].filter((part) => part !== undefined).join(" · "),
    address: isTypes(parent) ? address : docsAddress(page.path),
    main: (page.path === "index" ? startPage(content) : contentsHtml(page.markdown) + content) + (html.includes("<details") ? SAMPLES : ""),
    navigation: chapters.map(({ title, pages }) => ({ title, links: pages.flatMap(linksOf) })),
  });
}

function isTypes({ path }: Page): boolean {
  return path.endsWith("/types");
}

/** Colours code. The body of an HTTP message is coloured separately, because the library would guess its language. */
function codeHtml(text: string, language = "text"): string {
  const [, head = "", body] = (language === "http" && /^(.*?)\n\n(.*)$/s.exec(text)) || [];
  if (body !== undefined) return `${codeHtml(head, language)}\n\n${codeHtml(body, body.includes("{") ? "json" : "text")}`;
  return hljs.highlight(text, { language: hljs.getLanguage(language) ? language : "text" }).value;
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
  /** Purpose of an endpoint; otherwise empty. */
  purpose: string;
  /** The paragraphs of the description. */
  text: string;
  weight: number;
  /** Names of the fields and other table rows. */
  names: string;
}

/** Returns the search index of all pages as JSON, one entry per line. */
function searchIndex(index: Page, chapters: readonly Chapter[]): string {
  const firstCalls = index.markdown.split(/^## /m).find((section) => section.startsWith("Five calls")) ?? "";
  const entries = chapters.flatMap((chapter) =>
    chapter.pages.flatMap((page): SearchEntry[] => {
      const { title, path, markdown, children } = page;
      const protocol = path.startsWith("gateway/") ? "gateway" : "concordance";
      const weight = WEIGHTS[firstCalls.includes(`(${path}.md`) ? "firstCalls" : protocol] * (isTypes(page) ? WEIGHTS.types : 1);
      const shared = { page: `${title} · ${chapter.title}`, weight, purpose: "" };
      const sections = markdown.split(/^(?=##{1,2} )/m).map(searchedTexts);
      return [
        ...sections.map((texts, at) => ({ ...shared, ...texts, address: at === 0 ? path : `${path}#${anchor(texts.title)}` })),
        ...children.map((child) => ({
          ...shared,
          ...searchedTexts(child.markdown),
          address: child.path,
          purpose: isTypes(page) ? "" : child.title,
        })),
      ];
    }),
  );
  return `[\n${entries.map((entry) => JSON.stringify(entry)).join(",\n")}\n]\n`;
}

function searchedTexts(section: string): Pick<SearchEntry, "title" | "text" | "names"> {
  const [heading = "", ...blocks] = section.replaceAll(/^```[\s\S]*?^```$|^## Request$[\s\S]*/gm, "").split(/\n{2,}/);
  return {
    title: plainText(heading.replace(/^#+ /, "")),
    text: plainText(blocks.filter((block) => /^(?![|<-]|Errors:)/.test(block)).join(" ")).trim(),
    names: [...new Set(section.match(/(?<=^\| `)[^`]+/gm))].join(" "),
  };
}

/** Removes links and code marks from Markdown. */
function plainText(markdown: string): string {
  return markdown.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1").replaceAll("`", "");
}
