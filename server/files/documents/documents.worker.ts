import { serveTasks } from "../../core/threads/serve-tasks.ts";
import { asBuffer } from "../../core/threads/task-protocol.ts";
import { cutTo, type ExtractedText, TextCollector } from "./extracted-text.ts";

interface Extraction {
  request: { bytes: Uint8Array; maxLength: number };
  result: ExtractedText | null;
}

export interface DocumentTasks {
  pdf: Extraction;
  zip: Extraction;
  text: Extraction;
}

serveTasks<DocumentTasks>({
  async pdf({ bytes, maxLength }) {
    const { pdfText } = await import("./pdf-text.ts");
    return pdfText(bytes, new TextCollector(maxLength));
  },
  async zip({ bytes, maxLength }) {
    const { officeText } = await import("./office-text.ts");
    return officeText(asBuffer(bytes), new TextCollector(maxLength));
  },
  async text({ bytes, maxLength }) {
    const { legacyText } = await import("./legacy-text.ts");
    const extracted = legacyText(asBuffer(bytes));
    return extracted && cutTo(extracted, maxLength);
  },
});
