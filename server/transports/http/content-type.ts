import { extname } from "node:path";

/** Returns the header `Content-Type` for a file, by its extension. Text is declared as UTF-8. */
export async function contentTypeOf(path: string): Promise<string> {
  // Loaded on first use, because it parses a table of all media types.
  const { contentType } = await import("mime-types");
  return contentType(extname(path)) || "application/octet-stream";
}
