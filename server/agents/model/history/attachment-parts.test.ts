import { expect, test } from "vitest";
import { bufferSource, DocumentReader } from "../../../files/documents/document-reader.ts";
import { pdfOf } from "../../../files/documents/testing/documents.ts";
import { attachmentParts } from "./attachment-parts.ts";
import { fileReader } from "./session-messages.ts";

const RECIPIENT = { documents: new DocumentReader(), contextTokens: 1000, readsPdfs: true, hasFileTools: false };

test("documents share half of a small context, and every omission is reported", async () => {
  const contents = [Buffer.from("漢".repeat(5000)), pdfOf("Short"), Buffer.from([0, 0, 1])];
  const files = contents.map((bytes) => ({ name: "a", mimeType: "text/plain", source: bufferSource(bytes) }));
  const parts = await attachmentParts(files, RECIPIENT);
  expect(files.map((file) => parts.get(file))).toMatchObject([
    { part: { text: expect.stringMatching(/\n漢{665}\n\n\[The text is cut/) }, problems: [expect.stringContaining("665")] },
    { part: { text: '<file name="a">\nShort\n</file>' }, problems: [expect.stringContaining("too large")] },
    { part: null, problems: ["The model cannot read this format."] },
  ]);
});

test("a turn without a transcript has its documents", async () => {
  const media = { name: "a.pdf", mimeType: "application/pdf", url: "/a" };
  const conversation = { file: async () => pdfOf("Earlier") };
  const read = await fileReader([{ type: "turn_started", seq: 1, text: "", attachments: [media] }], conversation, RECIPIENT);
  expect(read(media)).toMatchObject({ text: expect.stringContaining("Earlier") });
});
