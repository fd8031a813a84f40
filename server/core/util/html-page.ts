import { createHash } from "node:crypto";

/** Contents of a page without scripts, which loads nothing. */
export interface HtmlPage {
  readonly title: string;
  readonly style: string;
  /** Further HTML for the head. */
  readonly head?: string;
  /** HTML of the page itself. */
  readonly main: string;
}

/** Returns the page as HTML. */
export function htmlPage({ title, style, head, main }: HtmlPage): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
${head === undefined ? "" : `${head}\n`}<style>${style}</style>
</head>
<body>
<main>
${main}
</main>
</body>
</html>
`;
}

/** Returns the content security policy of such a page. It allows the style sheet by its hash, and what `directives` say. */
export function contentSecurityPolicy(style: string, directives: readonly string[]): string {
  const hash = createHash("sha256").update(style).digest("base64");
  return ["default-src 'none'", `style-src 'sha256-${hash}'`, "base-uri 'none'", "frame-ancestors 'none'", ...directives].join("; ");
}
