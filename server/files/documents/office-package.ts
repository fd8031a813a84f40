import { posix } from "node:path";
import { SAXParser } from "sax";
import yauzl, { type Entry, type ZipFile } from "yauzl";
import { encodingOf } from "../../../packages/text-files/decode-text.ts";
import type { TextCollector } from "./extracted-text.ts";

const MAX_DEPTH = 1000;

export type Attributes = Readonly<Record<string, string | undefined>>;

/** Receiver of the events of an XML part. Names have no prefix, because producers choose their own. */
export interface XmlVisitor {
  /** Elements that are skipped with their content. */
  readonly skipped?: readonly string[];
  open?(name: string, attributes: Attributes, parent: string | undefined): void;
  text?(text: string, element: string | undefined): void;
  close?(name: string): void;
}

/** A reference from one part of a package to another, or to a URL. */
export interface Relationship {
  readonly id: string;
  /** Last segment of the type's URI, which is the same in the strict and the transitional format. */
  readonly type: string;
  readonly target: string;
}

/** A file of Office Open XML. Parts are streamed, so that their unpacked size does not matter. */
export class OfficePackage {
  readonly #zip: ZipFile;
  readonly #entries = new Map<string, Entry>();
  readonly #collector: TextCollector;

  private constructor(zip: ZipFile, collector: TextCollector) {
    this.#zip = zip;
    this.#collector = collector;
  }

  /** @param collector decides when reading stops */
  static async open(bytes: Buffer, collector: TextCollector): Promise<OfficePackage> {
    const opened = new OfficePackage(await yauzl.fromBufferPromise(bytes), collector);
    for await (const entry of opened.#zip.eachEntry()) opened.#entries.set(entry.fileName.toLowerCase(), entry);
    return opened;
  }

  has(path: string): boolean {
    return this.#entries.has(path.toLowerCase());
  }

  /** Returns the relationships of a part; for an empty path, those of the package. */
  async relationships(path: string): Promise<Relationship[]> {
    const { dir, base } = posix.parse(path);
    const found: Relationship[] = [];
    await this.readOptional(posix.join(dir, "_rels", `${base}.rels`), {
      open(_name, { Id: id = "", Type: type = "", Target: target, TargetMode: mode }) {
        if (target === undefined) return;
        found.push({ id, type: posix.basename(type), target: mode === "External" ? target : posix.resolve("/", dir, target).slice(1) });
      },
    });
    return found;
  }

  async readOptional(path: string | undefined, visitor: XmlVisitor): Promise<void> {
    if (path !== undefined && this.has(path)) await this.read(path, visitor);
  }

  /** @throws Error if the part is missing or malformed */
  async read(path: string, visitor: XmlVisitor): Promise<void> {
    const entry = this.#entries.get(path.toLowerCase());
    if (entry === undefined) throw new Error("A part is missing.");
    const parser = parserFor(visitor);
    let decoder: InstanceType<typeof TextDecoder> | undefined;
    for await (const chunk of await this.#zip.openReadStreamPromise(entry)) {
      if (!this.#collector.continues()) return;
      decoder ??= new TextDecoder(encodingOf(chunk));
      parser.write(decoder.decode(chunk, { stream: true }));
    }
    parser.close();
  }
}

/** Returns the target of the first relationship of a type. */
export function relationshipTarget(relationships: readonly Relationship[], type: string): string | undefined {
  return relationships.find((relationship) => relationship.type === type)?.target;
}

function parserFor(visitor: XmlVisitor): SAXParser {
  const parser = new SAXParser(true);
  const path: string[] = [];
  let skippedDepth = 0;
  parser.onerror = (error) => {
    throw error;
  };
  parser.onopentag = (tag) => {
    if (path.length + skippedDepth > MAX_DEPTH) throw new Error("The elements are nested too deeply.");
    const name = localName(tag.name);
    if (skippedDepth > 0 || visitor.skipped?.includes(name)) {
      skippedDepth++;
      return;
    }
    const attributes: Record<string, string | undefined> = {};
    for (const key in tag.attributes) attributes[localName(key)] = tag.attributes[key];
    visitor.open?.(name, attributes, path.at(-1));
    path.push(name);
  };
  parser.ontext = (text) => {
    if (skippedDepth === 0) visitor.text?.(text, path.at(-1));
  };
  parser.oncdata = parser.ontext;
  parser.onclosetag = (name) => {
    if (skippedDepth > 0) skippedDepth--;
    else if (path.pop() !== undefined) visitor.close?.(localName(name));
  };
  return parser;
}

function localName(name: string): string {
  return name.slice(name.indexOf(":") + 1);
}
