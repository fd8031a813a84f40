import type { FilePart, ModelMessage, TextPart } from "ai";

/** Key of the provider options in which a PDF carries its text. Providers never receive it. */
const PDF_FALLBACK_KEY = "diminuendo";

/**
 * Creates the part of a message with a PDF.
 *
 * @param text replaces the PDF for a model that does not accept it
 */
export function pdfPart(name: string, bytes: Buffer, pages: number, text: string): FilePart {
  // OpenAI determines the type of a file by its name.
  const filename = `${name.replace(/\.pdf$/i, "")}.pdf`;
  return {
    type: "file",
    mediaType: "application/pdf",
    filename,
    data: bytes.toString("base64"),
    providerOptions: { [PDF_FALLBACK_KEY]: { text, pages } },
  };
}

/** Returns the text and the number of pages of a PDF; null for another part. Providers give a model the text and an image of each page. */
export function pdfContent(part: object): { text: string; pages: number } | null {
  const { text, pages } = (part as Partial<FilePart>).providerOptions?.[PDF_FALLBACK_KEY] ?? {};
  return typeof text === "string" && typeof pages === "number" ? { text, pages } : null;
}

export function hasPdfs({ content }: ModelMessage): boolean {
  return typeof content !== "string" && content.some((part) => pdfContent(part) !== null);
}

/** Returns the part that replaces a PDF; null for another part. */
export function pdfAsText(part: object): TextPart | null {
  const pdf = pdfContent(part);
  return pdf && { type: "text", text: pdf.text };
}

/** Replaces the PDFs of a message by their text. A message without any keeps its identity. Pure. */
export function withPdfsAsText(message: ModelMessage): ModelMessage {
  if (message.role !== "user" || typeof message.content === "string" || !hasPdfs(message)) return message;
  return { ...message, content: message.content.map((part) => pdfAsText(part) ?? part) };
}
