import { init, type WrappedPdfiumModule } from "@embedpdf/pdfium";
import { LIMITS } from "../../../generated/gateway/limits.ts";

const WASM_PAGE_BYTES = 65_536;

/** An instance of PDFium in WebAssembly, with limited memory. It has no access to files or the network, and runs no scripts. */
export class Pdfium {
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
