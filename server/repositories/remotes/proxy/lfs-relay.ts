import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import type { OpenRequest } from "../../../../packages/network/fetch.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import { type GitRequest, Rejection } from "./git-request.ts";
import { isRedirect, passedOn, relay, send, type UpstreamRequest } from "./upstream.ts";

/** A transfer that a server has offered. */
interface Transfer {
  readonly method: string;
  readonly href: string;
  readonly headers: Readonly<Record<string, string>>;
}

interface BatchObject {
  readonly actions?: Readonly<Record<string, { readonly href?: string; readonly header?: Record<string, string> } | null>>;
}

export const MEDIA_TYPE = "application/vnd.git-lfs+json";
const METHODS: Readonly<Record<string, string>> = { download: "GET", upload: "PUT", verify: "POST" };
const MAX_BATCH_BYTES = 4 * 1024 * 1024;
const MAX_REDIRECTS = 5;
const [NONCE_BYTES, TAG_BYTES] = [12, 16];

/**
 * Passes the batch API of Git LFS through the proxy. Servers name the URL and the headers of each transfer, and some repeat the token in
 * them. So git gets them only encrypted, as part of a URL of the proxy.
 */
export class LfsRelay {
  readonly #open: OpenRequest;
  readonly #key = randomBytes(32);

  constructor(open: OpenRequest) {
    this.#open = open;
  }

  /** Reads a batch request, and returns it for basic transfers, the only ones that the proxy can pass. */
  async readBatch({ request }: GitRequest): Promise<Omit<UpstreamRequest, "url"> & { readonly isUpload: boolean }> {
    const batch = await readJson(request);
    const body = Buffer.from(JSON.stringify({ ...batch, transfers: ["basic"] }));
    const headers = { accept: MEDIA_TYPE, "content-type": MEDIA_TYPE, "content-length": String(body.length), "user-agent": "git-lfs" };
    return { method: "POST", headers, body: [body], isUpload: batch["operation"] !== "download" };
  }

  /** Answers a batch request with transfers by the proxy. @param sent the request that the server has answered */
  async answerBatch({ proxyUrl, repository, response }: GitRequest, sent: UpstreamRequest, answer: AsyncIterable<Buffer>): Promise<void> {
    const { objects } = await readJson(answer);
    const { authorization } = sent.headers;
    const rewritten = (Array.isArray(objects) ? (objects as BatchObject[]) : []).map(({ actions, ...object }) => {
      const entries = Object.entries(actions ?? {}).flatMap(([name, action]) => {
        const [method, url] = [METHODS[name], URL.parse(action?.href ?? "")];
        if (method === undefined || url === null) return [];
        const own = Object.entries(action?.header ?? {}).map(([header, value]) => [header.toLowerCase(), String(value)]);
        // Like Git LFS, log in at the same server unless the object needs no login.
        const needsLogin = authorization !== undefined && url.origin === sent.url.origin && !Object(object).authenticated;
        const headers = { ...(needsLogin && { authorization }), ...Object.fromEntries(own) };
        return [[name, { href: `${proxyUrl}${repository}/info/lfs/transfers/${this.#seal({ method, href: url.href, headers })}` }]];
      });
      const { oid, size, error } = object as Record<string, unknown>;
      return { oid, size, error, authenticated: true, ...(entries.length > 0 && { actions: Object.fromEntries(entries) }) };
    });
    response.writeHead(200, { "content-type": MEDIA_TYPE }).end(JSON.stringify({ transfer: "basic", objects: rewritten }));
  }

  /** Runs a transfer that `answerBatch` has offered. */
  async transfer(git: GitRequest): Promise<void> {
    const { method, href, headers } = this.#unseal(git.suffix.slice(git.suffix.lastIndexOf("/") + 1));
    const passed = passedOn(git);
    if (passed.method !== method) throw new Rejection(405, `This transfer requires ${method}.`);
    const { "transfer-encoding": _, ...given } = headers;
    let request: UpstreamRequest = { ...passed, url: new URL(href), headers: { ...passed.headers, ...given } };
    for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      const answer = await send(this.#open, request, git.response);
      if (!isRedirect(answer) && (answer.statusCode ?? 502) < 400) return relay(answer, git.response);
      answer.resume();
      const url = URL.parse(answer.headers.location ?? "", request.url.href);
      if (!isRedirect(answer) || method !== "GET" || url === null) {
        throw new Rejection(502, `The server has answered a transfer of Git LFS with the status ${answer.statusCode}.`);
      }
      request = { url, method, body: [], headers: url.origin === request.url.origin ? request.headers : passed.headers };
    }
    throw new Rejection(502, "The server redirects a transfer of Git LFS too often.");
  }

  #seal(transfer: Transfer): string {
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv("aes-256-gcm", this.#key, nonce);
    return Buffer.concat([nonce, cipher.update(JSON.stringify(transfer)), cipher.final(), cipher.getAuthTag()]).toString("base64url");
  }

  #unseal(text: string): Transfer {
    const bytes = Buffer.from(text, "base64url");
    try {
      const decipher = createDecipheriv("aes-256-gcm", this.#key, bytes.subarray(0, NONCE_BYTES), { authTagLength: TAG_BYTES });
      decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
      return JSON.parse(Buffer.concat([decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()]).toString()) as Transfer;
    } catch {
      throw new Rejection(404, "This transfer is unknown. Run the command again.");
    }
  }
}

/** Reads the body of a batch request or of its response. @throws Rejection */
export async function readJson(body: AsyncIterable<Buffer>): Promise<Record<string, unknown>> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.length;
    if (bytes > MAX_BATCH_BYTES) throw new Rejection(413, `A batch of Git LFS exceeds the maximum size of ${MAX_BATCH_BYTES} bytes.`);
    chunks.push(chunk);
  }
  const parsed = parsedRecord(Buffer.concat(chunks).toString());
  if (parsed === null) throw new Rejection(422, "A batch of Git LFS is not a JSON object.");
  return parsed;
}
