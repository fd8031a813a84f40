import { anchor } from "../../../packages/docs-page/anchor.ts";
import type { Page } from "../../generate/reference/places.ts";

/** The pages of a protocol. */
export interface Chapter {
  title: string;
  pages: readonly Page[];
}

/** Section of the reference in the search index. */
interface SearchEntry {
  title: string;
  /** Title of the page and name of the protocol. */
  page: string;
  /** Relative to `/docs/reference/`. */
  address: string;
  summary: string;
  /** Names of the fields and other table rows. */
  names: string;
}

const MAX_SUMMARY_LENGTH = 160;

/** Returns the search index of all pages as JSON, one entry per line. */
export function searchIndex(chapters: readonly Chapter[]): string {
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
