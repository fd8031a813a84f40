import { init, type WrappedPdfiumModule } from "@embedpdf/pdfium";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { TextCollector } from "./extracted-text.ts";
import { type ExtractedText, unreadable } from "./extracted-text.ts";

/** `FPDF_ERR_PASSWORD` and `FPDF_ERR_SECURITY`. */
const ENCRYPTED: ReadonlySet<number> = new Set([4, 5]);
/** Values of `FPDF_ANNOT_*`. */
const ANNOTATION = { link: 2, popup: 16, widget: 20 } as const;
const MAX_LISTED_PAGES = 20;
const DAMAGED = "The PDF is damaged.";
/** Control characters, and the mark that PDFium puts in place of a hyphen at the end of a line. */
const INVISIBLE = /[[\p{Cc}\ufffe\uffff]--[\n\t]]/gv;
/** Ligatures, Arabic presentation forms, and radicals, which fonts report in place of the ordinary characters. */
const GLYPH_FORMS = /[\u2f00-\u2fdf\ufb00-\ufdff\ufe70-\ufefc]/g;
/** Line break after a single character, which PDFium inserts throughout vertical Chinese and Japanese text. */
const VERTICAL_BREAK = /(?<=^[\u3000-\u30ff\u3400-\u9fff]\p{P}*)\n(?=[\u3000-\u30ff\u3400-\u9fff])/gmu;
/** Number of characters of a page that are checked for a mapping to Unicode, and the share that may lack it, as symbols often do. */
const UNMAPPED = { sample: 50, share: 0.1 } as const;

const WASM_PAGE_BYTES = 65_536;

/** Extracts the text of a PDF, with its comments and the values of its form fields. */
export async function pdfText(bytes: Uint8Array, collector: TextCollector): Promise<ExtractedText> {
  const pdfium = await Pdfium.create();
  try {
    const document = pdfium.open(bytes);
    if (document === 0) return unreadable(ENCRYPTED.has(pdfium.api.FPDF_GetLastError()) ? "The PDF is protected by a password." : DAMAGED);
    const pages = readPages(pdfium, document, collector);
    return pages === 0 ? unreadable(DAMAGED) : { ...collector.result(), pages };
  } catch {
    collector.problems.add(
      pdfium.isOutOfMemory ? `Reading the PDF needs more than ${LIMITS.documentMemory / 2 ** 20} MiB of memory.` : DAMAGED,
    );
    const result = collector.result();
    return { ...result, isCut: result.text !== "" };
  }
}

/** Returns the number of pages. */
function readPages(pdfium: Pdfium, document: number, collector: TextCollector): number {
  const { api } = pdfium;
  const form = api.PDFiumExt_InitFormFillEnvironment(document, api.PDFiumExt_OpenFormFillInfo());
  const pages = api.FPDF_GetPageCount(document);
  const withoutText: number[] = [];
  for (let number = 1; number <= pages && collector.continues(); number++) {
    const page = api.FPDF_LoadPage(document, number - 1);
    const text = page === 0 ? "" : cleaned([pageText(pdfium, page, collector), ...annotationLines(pdfium, form, page)].join("\n"));
    if (text !== "") collector.add(pages === 1 ? text : `[Page ${number}]\n${text}\n\n`);
    else if (page === 0 || api.FPDFPage_CountObjects(page) > 0) withoutText.push(number);
    api.FPDF_ClosePage(page);
  }
  if (withoutText.length > 0) {
    const listed = withoutText.slice(0, MAX_LISTED_PAGES).join(", ") + (withoutText.length > MAX_LISTED_PAGES ? " and more" : "");
    collector.problems.add(`Pages without readable text, such as scans: ${withoutText.length === pages ? "all" : listed}.`);
  }
  return pages;
}

function pageText(pdfium: Pdfium, page: number, collector: TextCollector): string {
  const { api } = pdfium;
  const handle = api.FPDFText_LoadPage(page);
  const count = api.FPDFText_CountChars(handle);
  const text = pdfium.string((pointer) => 2 * api.FPDFText_GetText(handle, 0, count, pointer), 4 * count + 2);
  const sample = Array.from({ length: UNMAPPED.sample }, (_, at) => Math.floor((at * count) / UNMAPPED.sample));
  if (sample.filter((index) => api.FPDFText_HasUnicodeMapError(handle, index) === 1).length > UNMAPPED.sample * UNMAPPED.share) {
    collector.problems.add("Some characters may be wrong, because a font of the PDF does not map them to Unicode.");
  }
  api.FPDFText_ClosePage(handle);
  return text;
}

function annotationLines(pdfium: Pdfium, form: number, page: number): Set<string> {
  const { api } = pdfium;
  const lines = new Set<string>();
  for (let index = 0; index < api.FPDFPage_GetAnnotCount(page); index++) {
    const annotation = api.FPDFPage_GetAnnot(page, index);
    const type = api.FPDFAnnot_GetSubtype(annotation);
    if (type === ANNOTATION.widget) {
      const name = pdfium.string((...buffer) => api.FPDFAnnot_GetFormFieldName(form, annotation, ...buffer));
      const value = pdfium.string((...buffer) => api.FPDFAnnot_GetFormFieldValue(form, annotation, ...buffer));
      if (value !== "") lines.add(`[${name}: ${value}]`);
    } else if (type !== ANNOTATION.link && type !== ANNOTATION.popup) {
      const comment = pdfium.string((...buffer) => api.FPDFAnnot_GetStringValue(annotation, "Contents", ...buffer));
      if (comment !== "") lines.add(`[Comment: ${comment}]`);
    }
    api.FPDFPage_CloseAnnot(annotation);
  }
  return lines;
}

function cleaned(text: string): string {
  return text
    .replace(/\r\n?/g, "\n")
    .replace(INVISIBLE, "")
    .replace(VERTICAL_BREAK, "")
    .replace(GLYPH_FORMS, (form) => form.normalize("NFKC"))
    .trim();
}

/** An instance of PDFium in WebAssembly, with limited memory. It has no access to files or the network, and runs no scripts. */
class Pdfium {
  readonly api: WrappedPdfiumModule;
  /** Whether an allocation has failed at the limit. */
  isOutOfMemory = false;
  readonly #memory: WebAssembly.Memory;

  private constructor(api: WrappedPdfiumModule) {
    this.api = api;
    const memory: WebAssembly.Memory = Reflect.get(api.pdfium.wasmExports, "memory");
    const grow = memory.grow.bind(memory);
    // The heap limit of a thread does not apply to WebAssembly.
    memory.grow = (pages) => {
      this.isOutOfMemory = memory.buffer.byteLength + pages * WASM_PAGE_BYTES > LIMITS.documentMemory;
      if (this.isOutOfMemory) throw new RangeError("The memory limit is reached.");
      return grow(pages);
    };
    this.#memory = memory;
    api.PDFiumExt_Init();
  }

  /** Creates an instance. Use it for one document, so that a malformed one cannot affect or read another. */
  static async create(): Promise<Pdfium> {
    return new Pdfium(await init({ print: () => undefined, printErr: () => undefined }));
  }

  /** Returns the handle of a document; 0 if it cannot be opened. */
  open(bytes: Uint8Array): number {
    const pointer: number = this.api.pdfium.wasmExports.malloc(bytes.length);
    new Uint8Array(this.#memory.buffer).set(bytes, pointer);
    return this.api.FPDF_LoadMemDocument(pointer, bytes.length, "");
  }

  /** Returns the string that a function writes to a buffer. Sizes are in bytes and include the terminator; `write` returns the used one. */
  string(write: (pointer: number, size: number) => number, size = write(0, 0)): string {
    if (size <= 2) return "";
    const { malloc, free } = this.api.pdfium.wasmExports;
    const pointer: number = malloc(size);
    if (pointer === 0) throw new RangeError("The memory limit is reached.");
    const length = Math.max(0, write(pointer, size) - 2);
    const text = Buffer.from(this.#memory.buffer, pointer, length).toString("utf16le");
    free(pointer);
    return text;
  }
}
