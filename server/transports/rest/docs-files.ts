import { readFile } from "node:fs/promises";

/** A file of the documentation. */
export interface DocsFile {
  readonly contentType: string;
  readonly content: Buffer;
}

/** Maps paths below `/docs` to generated files. */
const PLACES = [
  { address: /^$/, file: () => "reference/html/index.html", contentType: "text/html; charset=utf-8" },
  { address: /^reference\/style\.css$/, file: () => "reference/html/style.css", contentType: "text/css; charset=utf-8" },
  { address: /^reference\/search\.js$/, file: () => "reference/html/search.js", contentType: "text/javascript; charset=utf-8" },
  { address: /^reference\/search\.json$/, file: () => "reference/html/search.json", contentType: "application/json; charset=utf-8" },
  {
    address: /^reference\/([a-z]+\/[a-z-]+)\/?$/,
    file: (name: string) => `reference/html/${name}.html`,
    contentType: "text/html; charset=utf-8",
  },
  {
    address: /^((?:openapi|asyncapi|openrpc|json-schema|json-schema\/[a-z]+)\/[A-Za-z0-9-]+(?:\.\d+)?\.json|protocol\.json)$/,
    file: (name: string) => name,
    contentType: "application/json; charset=utf-8",
  },
] as const;

/** Reads the page or document at a path below `/docs`; null if there is none. */
export async function readDocsFile(generated: URL, address: string): Promise<DocsFile | null> {
  for (const { address: pattern, file, contentType } of PLACES) {
    const match = pattern.exec(address);
    if (match === null) continue;
    const content = await readFile(new URL(file(match[1] ?? ""), generated)).catch((error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT") return null;
      throw error;
    });
    return content === null ? null : { contentType, content };
  }
  return null;
}
