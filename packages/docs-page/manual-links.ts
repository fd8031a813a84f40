import { dirname, join } from "node:path/posix";
import { PACKAGE_PAGES } from "./manual-files.ts";

/*
 * Maps the files of the manual to their addresses below `/docs`, and back. Pure.
 */

/** The manual's table of contents. */
export const CONTENTS_FILE = "docs/README.md";
const NAMED_PAGES = new Map([
  ["manual", CONTENTS_FILE],
  ...Object.entries(PACKAGE_PAGES).map(([name, file]) => [`packages/${name}`, file] as const),
]);
const GUIDE = /^(?:start|guides|operate|reference|internals)\/[a-z0-9-]+$/;
/** Matches the `#` in the address of an endpoint or a type. In HTML, these sections of the reference are pages. */
const SECTION_PAGE = /(?<=\/reference\/\w+\/types)#|(?<=\/reference\/\w+\/rest[\w-]*)#(?=(?:get|head|post|put|patch|delete|options)-)/;
/** Matches code, in which nothing is a link, or a link or image with its target. */
const CODE_OR_LINK = /^```[\s\S]*?^```$|(!?\[(?:`[^`\n]*`|[^\]`\n])*\])\(([^)\s]+)\)|`[^`\n]*`/gm;

/** Returns the file of the repository with the page at a path below `/docs`; null if the path is not one of the manual. */
export function fileOfPage(path: string): string | null {
  return NAMED_PAGES.get(path) ?? (GUIDE.test(path) ? `docs/${path}.md` : null);
}

/**
 * Returns the address for a link of a page; null if it leads to a file that the gateway does not serve, such as source code.
 *
 * @param extension `.md` for the Markdown of pages, empty for their HTML
 */
export function addressOfLink(target: string, file: string, extension: "" | ".md"): string | null {
  if (/^(?:#|[a-z]+:)/.test(target)) return target;
  const [relative = "", fragment] = target.split("#");
  const address = addressOfFile(join(dirname(file), relative), extension);
  return address === null || fragment === undefined ? address : sectionAddress(address, fragment);
}

/** Returns the address of a section of a page. */
export function sectionAddress(page: string, anchor: string): string {
  return `${page}#${anchor}`.replace(SECTION_PAGE, "/");
}

/** Rewrites the links of a page to the addresses of Markdown on the gateway. A link that leads nowhere becomes its text. */
export function withServedLinks(markdown: string, file: string): string {
  return markdown.replaceAll(CODE_OR_LINK, (all, label: string | undefined, target: string) => {
    if (label === undefined) return all;
    const address = addressOfLink(target, file, ".md");
    return address === null ? label.replace(/^!?\[|\]$/g, "") : `${label}(${address})`;
  });
}

function addressOfFile(file: string, extension: string): string | null {
  const [name] = [...NAMED_PAGES].find(([, named]) => named === file) ?? [];
  if (name !== undefined) return `/docs/${name}${extension}`;
  if (file === "generated/reference/index.md" && extension === "") return "/docs";
  const [, path] =
    /^(?:docs\/|generated\/(?=reference|openapi|asyncapi|openrpc|json-schema|protocol\.json))(.+\.(?:md|png|json))$/.exec(file) ?? [];
  return path === undefined ? null : `/docs/${path.replace(/\.md$/, extension)}`;
}
