import iconv from "iconv-lite";
import { expect, test } from "vitest";
import { docxOf, pdfOf, run } from "../../files/documents/testing/documents.ts";
import { ADA, bracketed, startSearchedGateway } from "./testing/searched-gateway.ts";

test("documents are found by their text, whatever their media type, and a damaged one by its name", async () => {
  const { gateway, search } = await startSearchedGateway();
  const files = [
    ["broken", "broken", Buffer.from("%PDF-1.7")],
    ["a.pdf", "november", pdfOf("Ends in November")],
    ["b.docx", "deposit", await docxOf(`<w:p>${run("Depo")}${run("sit")}</w:p>`)],
    ["c.ts", "договор", iconv.encode("// Договор аренды", "windows-1251")],
  ] as const;
  for (const [name, word, bytes] of files) {
    const body = new FormData();
    body.set("file", new File([new Uint8Array(bytes)], name, { type: "video/mp2t" }));
    await fetch(`${gateway.url}/api/v1/files`, { method: "POST", headers: { authorization: `Bearer ${ADA}` }, body });
    const { items } = await search(word, { type: "file" });
    expect(items.map(({ title }) => bracketed(title))).toEqual([expect.stringContaining(name)]);
  }
});
