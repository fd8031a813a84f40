import type { Media } from "../../../../generated/gateway/types.ts";
import { keptFileHashes } from "../../../files/workspace/kept-files.ts";
import { type Document, SESSIONS } from "./document.ts";
import type { RunSql } from "./engine.ts";
import type { SourceDocuments } from "./source-documents.ts";

/*
 * Attachments that are stored only with their session, such as imported ones. Their text is loaded like that of an upload, outside of a
 * step. It then becomes a further document of its prompt, so that it shares the prompt's audience and is removed with it.
 */

/** Kind of the sources `attachments/SESSION/HASH`. While one is pending, its position is the `seq` of its prompt. */
export const ATTACHMENTS = "attachments";

const MARK = "INSERT OR IGNORE INTO pending (source, position) VALUES (?, ?)";
const PROMPT = "SELECT * FROM documents WHERE source = ? AND seq = (SELECT position FROM pending WHERE source = ?) LIMIT 1";

/** Whether an attachment may have a text that is not found as that of an uploaded file. */
export function isSearchedWithPrompt({ fileId, url, mimeType }: Media): boolean {
  return fileId === undefined && url !== undefined && !/^(image|audio|video)\//.test(mimeType);
}

/** Marks the attachments of a prompt as pending. */
export async function markAttachments(index: RunSql, sessionId: string, seq: number, attachments: readonly Media[]): Promise<void> {
  for (const hash of new Set(keptFileHashes(JSON.stringify(attachments), sessionId))) {
    await index(MARK, `${ATTACHMENTS}/${sessionId}/${hash}`, seq);
  }
}

/** Adds the text of a pending attachment, unless its prompt was removed meanwhile. */
export async function addAttachment(index: RunSql, documents: SourceDocuments, source: string, text: string): Promise<void> {
  const session = SESSIONS + source.split("/")[1];
  const [prompt] = await index<Document>(PROMPT, session, source);
  if (prompt !== undefined && text !== "") await documents.add(session, [{ ...prompt, text }]);
}
