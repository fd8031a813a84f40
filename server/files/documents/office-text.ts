import { readDocx } from "./docx-text.ts";
import type { ExtractedText, TextCollector } from "./extracted-text.ts";
import { OfficePackage, relationshipTarget } from "./office-package.ts";
import { readXlsx } from "./xlsx-text.ts";

/** Extracts the text of a Word or Excel file. Returns null for another ZIP archive. */
export async function officeText(bytes: Buffer, collector: TextCollector): Promise<ExtractedText | null> {
  try {
    const office = await OfficePackage.open(bytes, collector);
    const main =
      relationshipTarget(await office.relationships(""), "officeDocument") ??
      ["word/document.xml", "xl/workbook.xml"].find((path) => office.has(path));
    if (main === undefined) return null;
    if (/workbook\d*\.xml$/i.test(main)) await readXlsx(office, main, collector);
    else if (/^word\/.*\.xml$/i.test(main)) await readDocx(office, main, collector);
    else collector.problems.add("This format of Office is not supported. Save the file as PDF, docx or xlsx.");
  } catch {
    collector.problems.add("The file is damaged, so its text is missing or incomplete.");
  }
  return collector.result();
}
