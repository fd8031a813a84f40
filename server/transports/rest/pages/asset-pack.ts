import { hash } from "node:crypto";
import { brotliCompressSync, constants } from "node:zlib";

/*
 * The assets of the console as one file, which the build writes: a line of JSON, and then each asset in Brotli. The gateway thus
 * reads, hashes and compresses nothing when the first page loads.
 */

/** Name of the file in the folder of the console. */
export const ASSET_PACK = "assets.pack";
/** Length of the version, in hexadecimal digits. */
const VERSION_LENGTH = 16;
/** Higher qualities take many times as long and save 3 %. */
const QUALITY = 9;

/** A file that the page loads. */
export interface PackedAsset {
  readonly contentType: string;
  readonly brotli: Buffer;
}

export interface AssetPack {
  /** Hash of all assets. It is part of their addresses, so that browsers may keep them forever. */
  readonly version: string;
  /** By file name. */
  readonly assets: ReadonlyMap<string, PackedAsset>;
}

interface Header {
  readonly version: string;
  readonly entries: readonly (readonly [name: string, contentType: string, bytes: number])[];
}

/** Pure. */
export function packAssets(assets: readonly { name: string; contentType: string; content: string | Uint8Array }[]): Buffer {
  const packed = assets.map((asset) => ({
    ...asset,
    brotli: brotliCompressSync(asset.content, { params: { [constants.BROTLI_PARAM_QUALITY]: QUALITY } }),
  }));
  const header: Header = {
    version: hash("sha256", assets.map(({ name, content }) => `${name} ${hash("sha256", content)}`).join()).slice(0, VERSION_LENGTH),
    entries: packed.map(({ name, contentType, brotli }) => [name, contentType, brotli.length]),
  };
  return Buffer.concat([Buffer.from(`${JSON.stringify(header)}\n`), ...packed.map(({ brotli }) => brotli)]);
}

/** Reads the result of `packAssets`. Pure. */
export function unpackAssets(pack: Buffer): AssetPack {
  let end = pack.indexOf("\n") + 1;
  const { version, entries } = JSON.parse(pack.toString("utf8", 0, end)) as Header;
  const assets = new Map<string, PackedAsset>();
  for (const [name, contentType, bytes] of entries) {
    assets.set(name, { contentType, brotli: pack.subarray(end, end + bytes) });
    end += bytes;
  }
  return { version, assets };
}
