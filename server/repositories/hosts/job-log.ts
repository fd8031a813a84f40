import { headersOf, sendRequest } from "../../../packages/network/fetch.ts";
import { restrictedRequest } from "../../core/security/restricted-fetch.ts";

/** Size of the end of a log that is kept while it is read, in bytes. The steps that clean up after a failure can be long. */
const KEPT_BYTES = 512 * 1024;
/** Time for a download with its redirects, in ms. */
const DOWNLOAD_MS = 20_000;
const MAX_REDIRECTS = 3;

/**
 * Downloads a log of any size, and returns a response with only its end. Logs are often in an object store, so it follows redirects.
 *
 * @param networks private networks that may be reached
 * @param authorization is sent only to the origin of `url`
 */
export async function downloadEnd(networks: readonly string[], url: string, authorization?: string): Promise<Response> {
  const signal = AbortSignal.timeout(DOWNLOAD_MS);
  let target = new URL(url);
  for (let redirects = 0; ; redirects++) {
    const headers = authorization !== undefined && target.origin === new URL(url).origin ? { authorization } : {};
    const message = await sendRequest(restrictedRequest(networks), new Request(target, { headers }), signal);
    const [status, { location }] = [message.statusCode ?? 0, message.headers];
    if (status >= 300 && status < 400 && location !== undefined && redirects < MAX_REDIRECTS) {
      message.destroy();
      target = new URL(location, target);
      continue;
    }
    const chunks: Buffer[] = [];
    let size = 0;
    for await (const chunk of message as AsyncIterable<Buffer>) {
      chunks.push(chunk);
      size += chunk.length;
      while (size - (chunks[0]?.length ?? 0) >= KEPT_BYTES) size -= chunks.shift()?.length ?? 0;
    }
    return new Response(size === 0 ? null : Buffer.concat(chunks), { status, headers: headersOf(message) });
  }
}
