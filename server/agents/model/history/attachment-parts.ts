import type { Media } from "../../../../generated/gateway/types.ts";
import type { DocumentReader, DocumentSource } from "../../../files/documents/document-reader.ts";
import { cutTo, type ExtractedText } from "../../../files/documents/extracted-text.ts";
import { IMAGE_TYPES } from "../../runtime/image-types.ts";
import { BYTES_PER_TOKEN, IMAGE_TOKENS } from "../../runtime/token-counts.ts";
import { filePart, IMAGE_BYTES, pdfPart, type UserPart } from "../model-messages.ts";
import { documentNotes, withNote } from "../tools/result-text.ts";

/** Share of the model's context for the documents of a prompt. */
const CONTEXT_SHARE = 0.5;
/** Size of the first part of a document that does not fit, if the model can read on by itself, in bytes. */
const PREVIEW_BYTES = 32_000;
/** Limits for the PDFs of a prompt, within those of all providers. */
const MAX_PDFS = { bytes: 16 * 1024 * 1024, pages: 100 } as const;

export interface AttachedFile extends Pick<Media, "name" | "mimeType"> {
  readonly source: DocumentSource;
}

/** The model that receives attachments. */
export interface Recipient {
  readonly documents: DocumentReader;
  /** Number of tokens that the model can read. */
  readonly contextTokens: number;
  readonly readsPdfs: boolean;
  /** Whether it can read the files of the workspace. */
  readonly hasFileTools: boolean;
}

/** An attachment as a model receives it. */
export interface AttachmentPart {
  /** Null if the model cannot read the format. */
  readonly part: UserPart | null;
  /** Sentences about content that the model does not receive. */
  readonly problems: readonly string[];
}

/** Converts attachments for a model. Documents share a part of its context: short ones stay complete, and long ones are cut evenly. */
export async function attachmentParts<File extends AttachedFile>(
  files: readonly File[],
  recipient: Recipient,
): Promise<Map<File, AttachmentPart>> {
  let room = Math.floor(recipient.contextTokens * CONTEXT_SHARE * BYTES_PER_TOKEN);
  const parts = new Map<File, AttachmentPart>();
  const documents: { file: File; extracted: ExtractedText }[] = [];
  for (const file of files) {
    const extracted = IMAGE_TYPES.has(file.mimeType) ? null : await recipient.documents.extract(file.source, room);
    if (extracted === null) parts.set(file, await otherPart(file, recipient));
    else documents.push({ file, extracted });
  }
  documents.sort((one, other) => one.extracted.text.length - other.extracted.text.length);
  for (const [index, document] of documents.entries()) {
    document.extracted = fitted(document.extracted, Math.floor(room / (documents.length - index)), recipient);
    room -= Buffer.byteLength(document.extracted.text);
  }
  let pdfs = { bytes: 0, pages: 0 };
  for (const { file, extracted } of documents) {
    const { source, mimeType, name = mimeType } = file;
    const { pages = 0, isCut, text, problems } = extracted;
    const content = `<file name=${JSON.stringify(name)}>\n${withNote(text, documentNotes(extracted))}\n</file>`;
    const total = { bytes: pdfs.bytes + source.size, pages: pdfs.pages + pages };
    const isPdf = recipient.readsPdfs && pages > 0;
    const fits =
      !isCut && total.bytes <= MAX_PDFS.bytes && total.pages <= Math.min(MAX_PDFS.pages, room / (IMAGE_TOKENS * BYTES_PER_TOKEN));
    if (isPdf && fits) {
      pdfs = total;
      parts.set(file, { part: pdfPart(name, await source.read(source.size), pages, content), problems: [] });
      continue;
    }
    const asText = isPdf ? ["The PDF is too large for the model, which receives its text without images."] : [];
    const cut = isCut ? [`The prompt contains only the first ${text.length} characters.`] : [];
    parts.set(file, { part: { type: "text", text: content }, problems: [...asText, ...cut, ...problems] });
  }
  return parts;
}

async function otherPart(file: AttachedFile, { hasFileTools }: Recipient): Promise<AttachmentPart> {
  const { mimeType, source } = file;
  if (!IMAGE_TYPES.has(mimeType)) return { part: null, problems: hasFileTools ? [] : ["The model cannot read this format."] };
  if (source.size > IMAGE_BYTES) return { part: null, problems: [`The image exceeds the maximum size of ${IMAGE_BYTES} bytes.`] };
  return { part: filePart(file, await source.read(source.size), null), problems: [] };
}

/** Cuts a text to a size in UTF-8, which follows its tokens more closely than its length does. */
function fitted(extracted: ExtractedText, maxBytes: number, { hasFileTools }: Recipient): ExtractedText {
  if (!extracted.isCut && Buffer.byteLength(extracted.text) <= maxBytes) return extracted;
  const room = new Uint8Array(hasFileTools ? Math.min(maxBytes, PREVIEW_BYTES) : maxBytes);
  return cutTo(extracted, new TextEncoder().encodeInto(extracted.text, room).read);
}
