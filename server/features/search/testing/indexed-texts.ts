import { join } from "node:path";
import { load } from "sqlite-vec";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import type { FindRequest } from "../index/calls.ts";
import { BLANK, type Document } from "../index/document.ts";
import { find } from "../index/find.ts";
import { SourceDocuments } from "../index/source-documents.ts";
import { suggest } from "../index/suggest.ts";
import { SqliteWriter } from "../sqlite/document-writer.ts";
import { changeIndex, readIndex, sqlOf } from "../sqlite/index-file.ts";
import { SqliteMatcher } from "../sqlite/matcher.ts";
import { bracketed } from "./searched-gateway.ts";

/** Defaults of a search. */
export const REQUEST = { tenantId: "acme", filter: { audiences: ["file:read"] }, offset: 0, limit: 50, meaning: null };

/** Returns the document of a file. Its position is also its time. */
export function fileOf(text: string | Partial<Document>, position = 0): Document {
  const fields = typeof text === "string" ? { text } : text;
  return { ...BLANK, type: "file", subject: `files/${position}`, time: position, audience: "file:read", ...fields };
}

/** Creates an index of files, the oldest first. */
export async function indexTexts(texts: readonly (string | Partial<Document>)[]) {
  const path = join(await temporaryFolder(), "search.db");
  const replace = (next: typeof texts) =>
    changeIndex(path, async (index) => {
      const writer = new SqliteWriter(index);
      await new SourceDocuments(sqlOf(index), writer).replace("files", next.map(fileOf));
      writer.finish();
    });
  const page = (text: string, request: Partial<FindRequest> = {}) =>
    readIndex(path, (index, database) => {
      if (request.meaning) load(database);
      return find(new SqliteMatcher(index, request.filter ?? REQUEST.filter), { ...REQUEST, text, ...request });
    });
  await replace(texts);
  return {
    path,
    replace,
    page,
    snippets: async (text: string) => (await page(text))?.items.map(({ title, snippet }) => bracketed([...title, ...snippet])),
    suggest: (text: string, request: FindRequest = { ...REQUEST, text }) =>
      readIndex(path, (index) => suggest(new SqliteMatcher(index, request.filter), request)),
  };
}
