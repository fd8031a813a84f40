import { dirname, join } from "node:path/posix";
import { contentsHtml, DOCS, markdownHtml, pageHtml } from "../../../packages/docs-page/docs-page.ts";
import type { StepRunner } from "../cache.ts";
import { type PageGroup, titleOf } from "./index-page.ts";
import type { Page } from "./places.ts";
import { WAY_COUNT } from "./ways-in.ts";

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

/** Renders a page as HTML. @param folder folder of the Markdown pages */
export async function toHtml(page: Page, groups: readonly PageGroup[], folder: string, runStep: StepRunner): Promise<string> {
  const content = await runStep({
    name: `reference/${page.path}`,
    code: ["scripts/generate/reference/html.ts", "packages/docs-page"],
    inputs: [page.markdown, folder],
    run: () => markdownHtml(page.markdown, (href) => resolved(href, page, folder)),
  });
  return pageHtml({
    title: titleIn(page, groups),
    address: addressOf(page.path),
    main: page.path === "index" ? startPage(content) : contentsHtml(page.markdown) + content,
    navigation: groups.map(({ protocol, pages }) => ({
      title: titleOf(protocol),
      links: pages.map(({ title, path }) => ({ title, address: addressOf(path) })),
    })),
  });
}

/** Adds the search to the start page, and makes a section of each interface. */
function startPage(content: string): string {
  const [intro = "", ...sections] = content.split(/^(?=<h2 )/m);
  const ways = sections.slice(0, WAY_COUNT).map((section) => `<section class="way">\n${section}</section>\n`);
  return [intro, MANUAL, SEARCH, ...ways, ...sections.slice(WAY_COUNT)].join("");
}

function titleIn(page: Page, groups: readonly PageGroup[]): string {
  const group = groups.find(({ pages }) => pages.includes(page));
  return [page.title, group === undefined ? "" : titleOf(group.protocol), "Diminuendo"].filter((part) => part !== "").join(" · ");
}

/** Returns the path on the gateway for a link of the Markdown page. */
function resolved(href: string, page: Page, folder: string): string {
  const [target = "", fragment] = href.split("#");
  const suffix = fragment === undefined ? "" : `#${fragment}`;
  const path = join(dirname(`${folder}/${page.path}`), target);
  if (!path.startsWith(`${folder}/`)) return `${DOCS}/${path.slice("generated/".length)}${suffix}`;
  return `${addressOf(path.slice(folder.length + 1).replace(/\.md$/, ""))}${suffix}`;
}

function addressOf(path: string): string {
  return path === "index" ? DOCS : `${DOCS}/reference/${path}`;
}
