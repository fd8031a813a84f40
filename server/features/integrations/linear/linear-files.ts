import { type IncomingFile, type ReadFile, RejectedError } from "../conversations/channel.ts";

const LINK = /(!?)\[((?:\\.|[^[\]\\\n]){0,500})\]\(<?(https?:[^\s()<>]{1,2000})/g;
const UNKNOWN_TYPE = "application/octet-stream";

/**
 * Files that people upload into issues and comments. The gateway downloads them itself: a sandbox may not reach Linear, and a signed link
 * would work for anybody to whom the agent repeats it.
 */
export class LinearFiles {
  /** Prefix of the only URLs that get the key. */
  readonly #prefix: string;
  readonly #key: string;
  readonly #fetch: typeof fetch;

  /** @param url URL of the API @param download must not follow redirects */
  constructor(url: string, key: string, download: typeof fetch) {
    const { origin } = new URL(url);
    this.#prefix = origin === "https://api.linear.app" ? "https://uploads.linear.app/" : `${origin}/uploads/`;
    this.#key = key;
    this.#fetch = download;
  }

  /** Returns the uploads that a text links to, images first. */
  linkedIn(markdown: string): IncomingFile[] {
    const links = Array.from(markdown.matchAll(LINK), ([, mark, name = "", url = ""]) => ({ isImage: mark === "!", name, url }));
    const files = new Map<string, IncomingFile>();
    for (const { name, url } of links.sort((one, other) => Number(other.isImage) - Number(one.isImage))) {
      if (this.#isUpload(url) && !files.has(url))
        files.set(url, { name: name.replace(/\\(.)/g, "$1") || "file", mimeType: UNKNOWN_TYPE, url });
    }
    return [...files.values()];
  }

  /** Downloads a file. @throws RejectedError if Linear does not give it; Error if it does not respond, or if the file is too large */
  async read({ name, url }: IncomingFile): Promise<ReadFile> {
    // A stored message may be from a connection with another URL.
    if (!this.#isUpload(url)) throw new RejectedError("The file is not in Linear.");
    const response = await this.#fetch(url, { headers: { authorization: this.#key } });
    if (response.status !== 200) throw new RejectedError(`Downloading the file from Linear failed: status ${response.status}.`);
    const mimeType = response.headers.get("content-type")?.split(";")[0] || UNKNOWN_TYPE;
    return { name, mimeType, content: Buffer.from(await response.arrayBuffer()) };
  }

  #isUpload(url: string): boolean {
    return URL.parse(url)?.href.startsWith(this.#prefix) ?? false;
  }
}
