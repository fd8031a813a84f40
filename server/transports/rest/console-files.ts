import { createHash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";
import { BUILT_CONSOLE } from "./built-files.ts";

/** A file that the page loads. */
export interface ConsoleAsset {
  readonly contentType: string;
  readonly content: Buffer;
  /** The compressed content by encoding. Compressed on first use. */
  readonly compressed: Map<Encoding, Promise<Buffer>>;
}

/** Pages of the console: the console itself, and the pages for accounts at the gateway. */
export type PageName = "index" | "account";

type Encoding = keyof typeof COMPRESS;

const ASSETS = new URL("assets/", BUILT_CONSOLE);
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  css: "text/css; charset=utf-8",
  js: "text/javascript; charset=utf-8",
  json: "application/manifest+json; charset=utf-8",
  svg: "image/svg+xml",
  woff2: "font/woff2",
};
/** Start of the addresses within the page. */
const PAGE_ADDRESS = /(?<=\s[\w-]+=")\/(?!\/)/g;
/** Length of the version in addresses, in hexadecimal digits. */
const VERSION_LENGTH = 16;

const brotli = promisify(brotliCompress);
const COMPRESS = {
  // Higher qualities take many times as long and save 3 %.
  br: (content: Buffer) => brotli(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gzip: promisify<Buffer, Buffer>(gzip),
};

/** The files of the web console. They are small, so that all of them are kept in memory. */
export class ConsoleFiles {
  readonly #pages: Readonly<Record<PageName, string>>;
  /** Script that shows the notifications of the page. */
  readonly serviceWorker: string;
  readonly #assets: ReadonlyMap<string, ConsoleAsset>;
  /** Hash of all assets. It is part of their addresses, so that browsers may keep them forever. */
  readonly #version: string;

  private constructor(pages: Readonly<Record<PageName, string>>, serviceWorker: string, assets: ReadonlyMap<string, ConsoleAsset>) {
    const hash = createHash("sha256");
    for (const [name, { content }] of assets) hash.update(`${name}\n${content.length}\n`).update(content);
    this.#pages = pages;
    this.serviceWorker = serviceWorker;
    this.#assets = assets;
    this.#version = hash.digest("hex").slice(0, VERSION_LENGTH);
  }

  static async load(): Promise<ConsoleFiles> {
    const contentOf = (name: string) => readFile(new URL(name, BUILT_CONSOLE), "utf8");
    const names = (await readdir(ASSETS)).sort();
    const assets = await Promise.all(
      names.map(async (name): Promise<[string, ConsoleAsset]> => {
        const contentType = CONTENT_TYPES[name.slice(name.lastIndexOf(".") + 1)] ?? "application/octet-stream";
        return [name, { contentType, content: await readFile(new URL(name, ASSETS)), compressed: new Map() }];
      }),
    );
    const pages = { index: await contentOf("index.html"), account: await contentOf("account.html") };
    return new ConsoleFiles(pages, await contentOf("service-worker.js"), new Map(assets));
  }

  /** Returns a page. @param root prefix of links to the gateway's own paths; ends with a slash */
  page(name: PageName, root: string): string {
    return this.#pages[name].replaceAll(PAGE_ADDRESS, root).replaceAll(`="${root}assets/`, `="${root}assets/${this.#version}/`);
  }

  /** Returns an asset by its address below `/assets/`; undefined if there is none, or only one of another version. */
  asset(address: string): ConsoleAsset | undefined {
    const [version, name = ""] = address.split("/", 2);
    return version === this.#version && address === `${version}/${name}` ? this.#assets.get(name) : undefined;
  }
}

/** Returns the content of an asset in the best encoding that a client accepts. */
export async function encodeAsset(asset: ConsoleAsset, accepted: string): Promise<{ encoding: Encoding | null; content: Buffer }> {
  const encoding = (["br", "gzip"] as const).find((name) =>
    new RegExp(`\\b${name}\\b(?!\\s*;\\s*q=0(?:\\.0*)?\\s*(?:,|$))`).test(accepted),
  );
  if (encoding === undefined) return { encoding: null, content: asset.content };
  const { compressed, content } = asset;
  const ready = compressed.get(encoding) ?? COMPRESS[encoding](content);
  compressed.set(encoding, ready);
  return { encoding, content: await ready };
}
