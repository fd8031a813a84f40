import { contentsHtml, DOCS, markdownHtml, type NavigationGroup, pageHtml } from "../../../../packages/docs-page/docs-page.ts";
import { addressOfLink, CONTENTS_FILE, withServedLinks } from "../../../../packages/docs-page/manual-links.ts";

/*
 * Renders the manual for people and for language models. Pure.
 */

/** A page that the table of contents links to. */
interface Entry {
  readonly title: string;
  readonly target: string;
  /** Empty outside of tables. */
  readonly about: string;
}

const LINK = /\[([^\]]+)\]\(([^)]+)\)(?: \| (.+) \|$)?/gm;

/** Returns a page as HTML. @param contents Markdown of the manual's table of contents */
export function manualHtml(path: string, file: string, markdown: string, contents: string): string {
  const navigation = sectionsOf(contents).map(
    ({ title, entries }): NavigationGroup => ({
      title,
      links: entries.map(({ title, target }) => ({ title, address: addressOfLink(target, CONTENTS_FILE, "") ?? DOCS })),
    }),
  );
  const [, title = ""] = /^# (.+)$/m.exec(markdown) ?? [];
  const main = contentsHtml(markdown) + markdownHtml(markdown, (target) => addressOfLink(target, file, ""));
  return `<!doctype html>\n${pageHtml({ title: `${title.replaceAll("`", "")} · Diminuendo`, address: `${DOCS}/${path}`, main, navigation })}\n`;
}

/** Returns the index of the documentation in the format of llmstxt.org. @param contents Markdown of the manual's table of contents */
export function llmsText(contents: string): string {
  const sections = sectionsOf(contents).map(({ title, entries }) => {
    const items = entries.map(({ title, target, about }) => `- [${title}](${target})${about === "" ? "" : `: ${about}`}`);
    // The format's name for what a reader with little space can skip.
    return `## ${title === "Internals" ? "Optional" : title}\n\n${items.join("\n")}`;
  });
  const introduction = [
    "# Diminuendo",
    "> Gateway between clients and AI agents. Sessions are authenticated, isolated per tenant, persisted, and replayable after a disconnect.",
    "To write a client, begin with the [essential endpoints and five calls](../generated/reference/index.md), the [conventions of the REST API](../generated/reference/gateway/rest.md), the [OpenAPI document](../generated/openapi/gateway.json) or one of the SDKs under Reference.",
  ];
  return withServedLinks(`${[...introduction, ...sections].join("\n\n")}\n`, CONTENTS_FILE);
}

function sectionsOf(contents: string): { title: string; entries: Entry[] }[] {
  return contents
    .split(/^## /m)
    .slice(1)
    .map((section) => ({
      title: section.slice(0, section.indexOf("\n")).trim(),
      entries: [...section.matchAll(LINK)].map(([, title = "", target = "", about = ""]) => ({
        title: title.replaceAll("`", "").replace(/^[a-z]/, (letter) => letter.toUpperCase()),
        target,
        about,
      })),
    }));
}
