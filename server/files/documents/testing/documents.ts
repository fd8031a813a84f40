import { buffer } from "node:stream/consumers";
import { ZipFile } from "yazl";

/** Creates a PDF with a page for each text; null is a page with only a drawing. Readers rebuild its missing cross-reference table. */
export function pdfOf(...texts: readonly (string | null)[]): Buffer {
  const resources = "<</Font<</F1<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>";
  const objects = [
    "<</Type/Catalog/Pages 2 0 R>>",
    `<</Type/Pages/Kids[${texts.map((_, at) => `${3 + 2 * at} 0 R`).join(" ")}]/Count ${texts.length}>>`,
    ...texts.flatMap((text, at) => {
      const stream = text === null ? "0 0 9 9 re f" : `BT /F1 12 Tf 72 720 Td (${text}) Tj ET`;
      return [
        `<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents ${4 + 2 * at} 0 R/Resources${resources}>>`,
        `<</Length ${stream.length}>>\nstream\n${stream}\nendstream`,
      ];
    }),
  ];
  return Buffer.from(
    `%PDF-1.4\n${objects.map((object, at) => `${at + 1} 0 obj\n${object}\nendobj\n`).join("")}trailer\n<</Root 1 0 R>>\n%%EOF\n`,
  );
}

/** Returns a run of text in a Word file. */
export const run = (text: string): string => `<w:r><w:t>${text}</w:t></w:r>`;

/** @param parts further parts, by the type of their relationship, which is also its ID */
export function docxOf(body: string, parts: Record<string, string> = {}): Promise<Buffer> {
  return packageOf("word", "document", `<w:document><w:body>${body}</w:body></w:document>`, parts);
}

/** @param parts see `docxOf` */
export function xlsxOf(workbook: string, parts: Record<string, string>): Promise<Buffer> {
  return packageOf("xl", "workbook", `<workbook>${workbook}</workbook>`, parts);
}

function packageOf(folder: string, main: string, content: string, parts: Record<string, string>): Promise<Buffer> {
  const types = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
  const link = (type: string, target = type) => `<Relationship Id="${type}" Type="${types}/${type}" Target="${target}.xml"/>`;
  const links = Object.keys(parts).map((type) => link(type));
  const zip = new ZipFile();
  zip.addBuffer(Buffer.from(`<Relationships>${link("officeDocument", `/${folder}/${main}`)}</Relationships>`), "_rels/.rels");
  zip.addBuffer(Buffer.from(`<Relationships>${links.join("")}</Relationships>`), `${folder}/_rels/${main}.xml.rels`);
  for (const [name, xml] of Object.entries({ [main]: content, ...parts })) zip.addBuffer(Buffer.from(xml), `${folder}/${name}.xml`);
  zip.end();
  return buffer(zip.outputStream);
}
