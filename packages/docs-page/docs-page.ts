import { Marked } from "marked";
import { anchor } from "./anchor.ts";
import { ICON } from "./icon.ts";

/*
 * The HTML of the pages at `/docs`: the generator writes the reference with it, and the gateway the manual.
 */

/** Path under which the gateway serves its documentation. */
export const DOCS = "/docs";

/** A section of the navigation. */
export interface NavigationGroup {
  readonly title: string;
  readonly links: readonly { readonly title: string; readonly address: string; readonly isNested?: boolean }[];
}

export interface DocsPage {
  readonly title: string;
  readonly address: string;
  /** HTML of the content. */
  readonly main: string;
  readonly navigation: readonly NavigationGroup[];
}

/** Returns the address for the target of a link or image; null if the gateway does not serve it. */
export type ResolveLink = (target: string) => string | null;

/** Returns the HTML of a page, without the document type. */
export function pageHtml({ title, address, main, navigation }: DocsPage): string {
  return `<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(title)}</title>
<link rel="icon" href="${ICON}">
<link rel="stylesheet" href="${DOCS}/reference/style.css">
<script type="module" src="${DOCS}/reference/navigation.js"></script>
</head>
<body>
<header><a href="${DOCS}">Diminuendo</a> <a href="${DOCS}/manual">Manual</a> <a href="${DOCS}#search">Search</a> <a href="#site-navigation">All pages</a></header>
<main>
${main}</main>
<nav id="site-navigation" aria-label="All pages" tabindex="-1">
${navigation.map((group) => groupHtml(group, address)).join("\n")}
</nav>
</body>
</html>`;
}

function groupHtml({ title, links }: NavigationGroup, current: string): string {
  const items = links.map(
    ({ title, address, isNested }) =>
      `<li${isNested ? ' class="level-3"' : ""}><a href="${address}"${address === current ? ' aria-current="page"' : ""}>${escaped(title)}</a></li>`,
  );
  return `<h2>${escaped(title)}</h2>\n<ul>\n${items.join("\n")}\n</ul>`;
}

/** Returns a table of contents for pages with at least four sections. */
export function contentsHtml(markdown: string): string {
  const headings = [...markdown.replaceAll(/^```[\s\S]*?^```$/gm, "").matchAll(/^(##{1,2}) (.+)$/gm)];
  if (headings.length < 4) return "";
  const idOf = uniqueIds();
  const items = headings.map(
    ([, level = "", text = ""]) =>
      `<li class="level-${level.length}"><a href="#${idOf(text)}">${escaped(text.replaceAll("`", ""))}</a></li>`,
  );
  return `<details class="contents"><summary>On this page</summary>\n<ul>\n${items.join("\n")}\n</ul>\n</details>\n`;
}

/**
 * Renders Markdown of this project, whose HTML is trusted. A link that leads nowhere becomes its text.
 *
 * @param codeHtml renders the content of a code block
 */
export function markdownHtml(
  markdown: string,
  resolve: ResolveLink,
  codeHtml: (text: string, language?: string) => string = escaped,
): string {
  const idOf = uniqueIds();
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth, text }) {
        const inner = this.parser.parseInline(tokens);
        if (depth === 1) return `<h1>${inner}</h1>\n`;
        const id = idOf(text);
        return `<h${depth} id="${id}"><a href="#${id}">${inner}</a></h${depth}>\n`;
      },
      link({ href, tokens }) {
        const [address, inner] = [resolve(href), this.parser.parseInline(tokens)];
        return address === null ? inner : `<a href="${escaped(address)}">${inner}</a>`;
      },
      image: ({ href, text }) => `<img src="${resolve(href) ?? ""}" alt="${escaped(text)}">`,
      html: ({ text }) => text.replace(/(?<=<img src=")[^"]+/, (target) => resolve(target) ?? ""),
      // Wide blocks scroll separately. `tabindex` makes that possible by keyboard.
      code({ text, lang }) {
        return `<pre tabindex="0" role="region" aria-label="Example${lang ? ` in ${lang}` : ""}"><code>${codeHtml(text, lang)}</code></pre>\n`;
      },
      table({ header, rows }) {
        const cells = (tag: string, row: typeof header) =>
          row.map(({ tokens }) => `<${tag}>${this.parser.parseInline(tokens)}</${tag}>`).join("");
        const body = rows.map((row) => `<tr>${cells("td", row)}</tr>`).join("\n");
        const classes = header.length > 2 && header.at(-1)?.text === "meaning" ? "table described" : "table";
        return `<div class="${classes}" tabindex="0" role="region" aria-label="Table"><table>\n<thead><tr>${cells("th", header)}</tr></thead>\n<tbody>\n${body}\n</tbody></table></div>\n`;
      },
    },
  });
  return marked.parse(markdown, { async: false });
}

/** Returns a function that gives each heading of a page its anchor. Repeated headings are numbered, as on GitHub. */
function uniqueIds(): (heading: string) => string {
  const counts = new Map<string, number>();
  return (heading) => {
    const id = anchor(heading);
    const count = counts.get(id) ?? 0;
    counts.set(id, count + 1);
    return count === 0 ? id : `${id}-${count}`;
  };
}

function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");
}
