import iconv from "iconv-lite";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { bufferSource, DocumentReader } from "./document-reader.ts";
import { docxOf, pdfOf, run, xlsxOf } from "./testing/documents.ts";

const reader = new DocumentReader("acme");
const extract = (bytes: Buffer, maxLength?: number) => reader.extract(bufferSource(bytes), maxLength);
const linesOf = async (bytes: Buffer) => (await extract(bytes))?.text.split(/ *\n+/);

test.each(["utf-8", "utf-16le", "utf-16be"])("%s with a byte order mark is read, and cut within any character", async (encoding) => {
  const text = "Grüße 😀\r\n";
  expect(await extract(iconv.encode(`\ufeff${text}`, encoding))).toEqual({ text, isCut: false, problems: [] });
  const long = iconv.encode(`\ufeff${"😀".repeat(9999)}`, encoding);
  for (const length of [2, 3, 4, 5]) {
    expect(await extract(long, length)).toEqual({ text: "😀".repeat(Math.floor(length / 2)), isCut: true, problems: [] });
  }
});

test("a text that is not Unicode names the assumed encoding, however late its first such byte comes", async () => {
  const text = `${"1;2\n".repeat(50_000)}${"Договор аренды заканчивается в ноябре.\n".repeat(500)}`;
  const problems = [expect.stringContaining("read as windows-1251")];
  expect(await extract(iconv.encode(text, "windows-1251"))).toEqual({ text, isCut: false, problems });
});

test("a binary file has no text", async () => {
  for (const binary of ["a\0b", "\x89PNG\r\n\x1a\n", `${"für ".repeat(2000)}\0`]) {
    expect(await extract(Buffer.from(binary, "latin1"))).toBeNull();
  }
});

test("a PDF has its pages, and names those without text", async () => {
  const pdf = pdfOf("One", null, "Three");
  const problems = ["Pages without readable text, such as scans: 2."];
  expect(await extract(pdf)).toEqual({ text: "[Page 1]\nOne\n\n[Page 3]\nThree", isCut: false, pages: 3, problems });
  expect(await extract(pdf, 11)).toMatchObject({ text: "[Page 1]\nOn", isCut: true });
});

test("a Word file has its numbers, changes, tables, notes, headers and footers", async () => {
  const clause = (content: string) => `<w:p><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>${content}</w:p>`;
  const docx = await docxOf(
    `${clause(`${run("Rent ")}<w:del><w:r><w:delText>800</w:delText></w:r></w:del><w:ins>${run("900")}</w:ins>`)}
    ${clause(`${run("Te")}${run("rm")}<w:r><w:footnoteReference w:id="1"/></w:r>`)}
    <w:tbl><w:tr><w:tc><w:p/></w:tc><w:tc><w:p>${run("A &amp; B")}</w:p></w:tc></w:tr></w:tbl>`,
    {
      numbering: `<w:numbering><w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:numFmt w:val="upperRoman"/><w:lvlText w:val="%1."/>
        </w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>`,
      footnotes: `<w:footnotes><w:footnote w:id="0"/><w:footnote w:id="1"><w:p>${run("A year")}</w:p></w:footnote></w:footnotes>`,
      comments: `<w:comments><w:comment w:id="0" w:author="Ada"><w:p>${run("Too high")}</w:p></w:comment></w:comments>`,
      header: `<w:hdr><w:p>${run("Draft")}</w:p></w:hdr>`,
      footer: `<w:ftr><w:p>${run("Acme")}</w:p></w:ftr>`,
    },
  );
  expect(await linesOf(docx)).toEqual([
    "I. Rent {--800--}{++900++}",
    "II. Term[footnote 1]",
    "| | A & B |",
    "[footnote 1]: A year",
    "[comment 0, Ada]: Too high",
    "[Header] Draft",
    "[Footer] Acme",
  ]);
});

test("an Excel file has its sheets, dates, formulas and distant cells", async () => {
  const xlsx = await xlsxOf('<sheets><sheet name="Rent" r:id="first"/><sheet name="Far" state="hidden" r:id="second"/></sheets>', {
    styles: `<styleSheet><cellXfs>${[0, 14, 9, 31, 200].map((id) => `<xf numFmtId="${id}"/>`).join("")}</cellXfs></styleSheet>`,
    sharedStrings: "<sst><si><t>東京</t><rPh><t>トウキョウ</t></rPh></si></sst>",
    first: `<worksheet><row><c t="s"><v>0</v></c><c s="1"><v>45000</v></c><c s="2"><v>0.07</v></c><c s="3"><v>45000.5</v></c>
      <c r="F1"><f>0.1+0.2</f><v>0.30000000000000004</v></c></row></worksheet>`,
    second: '<worksheet><row r="1048576"><c r="XFD1048576" t="b"><v>1</v></c></row></worksheet>',
  });
  const row = "A1: 東京\t2023-03-15\t7%\t2023-03-15 12:00:00\tF1: 0.3 (=0.1+0.2)";
  expect(await linesOf(xlsx)).toEqual(["# Rent", row, "# Far (hidden)", "XFD1048576: TRUE"]);
});

test("content that cannot be read is reported, and the rest is kept", async () => {
  const failed = (text: string, problem: string) => ({ text, problems: [expect.stringContaining(problem)] });
  expect(await extract(Buffer.from("%PDF-1.7\n1 0"))).toMatchObject(failed("", "damaged"));
  expect(await extract(await docxOf(`<w:p>${run("Start")}</w:tbl>`))).toMatchObject(failed("Start", "damaged"));
  const truncated = await xlsxOf('<sheets><sheet name="Rent" r:id="first"/></sheets>', {
    first: "<worksheet><row><c><v>900</v></c></row>",
  });
  expect(await extract(truncated)).toMatchObject(failed("# Rent\nA1: 900", "damaged"));
  expect(await extract(Buffer.from("d0cf11e0a1b11ae1", "hex"))).toMatchObject(failed("", "password"));
  const ofSize = (size: number) => reader.extract({ ...bufferSource(pdfOf("One")), size });
  expect(await ofSize(LIMITS.documentBytes)).toMatchObject({ text: "One" });
  expect(await ofSize(LIMITS.documentBytes + 1)).toMatchObject(failed("", "maximum size"));
});
