import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { type IncomingFile, RejectedError } from "../conversations/channel.ts";

const DOWNLOAD_TIMEOUT_MS = 30_000;
/** Hosts that get the token of the bot. Files that people only link to are elsewhere. */
const SLACK_HOST = /(^|\.)slack\.com$/;

/** Downloads files that people attach to messages. */
export class SlackFiles {
  readonly #fetch: typeof fetch;
  readonly #host: string;
  readonly #token: string;

  /** @param url URL of the API @param networks private networks in which Slack may be */
  constructor(url: string, token: string, networks: readonly string[]) {
    this.#fetch = restrictedFetch(networks, undefined, { timeoutMs: DOWNLOAD_TIMEOUT_MS, maxBytes: LIMITS.fileBytes });
    this.#host = new URL(url).host;
    this.#token = token;
  }

  /** Returns the content of a file. @throws RejectedError if Slack does not give it; Error if it does not answer, or if the file is too large */
  async read({ url, mimeType }: IncomingFile): Promise<Buffer> {
    const { host, hostname, protocol } = URL.canParse(url) ? new URL(url) : { host: "", hostname: "", protocol: "" };
    if (host !== this.#host && !(protocol === "https:" && SLACK_HOST.test(hostname))) throw new RejectedError("The file is not in Slack.");
    const response = await this.#fetch(url, { headers: { authorization: `Bearer ${this.#token}` } });
    // Without the permission to read files, Slack answers with its sign-in page.
    const isPage = response.headers.get("content-type")?.startsWith("text/html") === true && mimeType !== "text/html";
    if (response.status !== 200 || isPage) throw new RejectedError(`Downloading the file from Slack failed: status ${response.status}.`);
    return Buffer.from(await response.arrayBuffer());
  }
}
