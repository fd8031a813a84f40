import type { OutgoingHttpHeaders } from "node:http";
import { escapedHtml } from "../../core/util/escaping.ts";
import { htmlPage } from "../../core/util/html-page.ts";

const STYLE =
  "body{margin:0;min-height:100vh;display:grid;place-items:center;font:15px/1.5 system-ui,sans-serif}" +
  "main{max-width:28rem;padding:1.5rem;text-align:center}h1{font-size:1.1rem}";
/** Time in seconds after which a page that waits for a server loads again. */
const RETRY_S = 2;

/** A response of the gateway itself on the host of a preview. */
export interface PreviewPage {
  readonly status: number;
  readonly headers: OutgoingHttpHeaders;
  readonly body: string;
}

export function notOpenPage(): PreviewPage {
  return noticePage(401, "This preview is not open", "Open it again from its session. Each link works only once.");
}

export function foreignPage(): PreviewPage {
  return noticePage(403, "Request rejected", "Pages of other sites cannot use this preview.");
}

/** Returns the page for a port without a server. */
export function waitingPage(port: number): PreviewPage {
  const text = "Start the server in a terminal of the session, or ask the agent to. This page then shows it.";
  return reloading(noticePage(502, `Nothing answers on port ${port}`, text));
}

/** Returns the page for a preview whose gateway has left the cluster, or no longer has the session. */
export function movedPage(): PreviewPage {
  const text =
    "Its worker was lost or replaced, or its session has moved. Open it again from its session, and restart its server if needed.";
  return noticePage(410, "This preview has ended", text);
}

export function unreachablePage(): PreviewPage {
  return reloading(noticePage(503, "The worker of this preview does not answer", "This page keeps trying."));
}

function reloading(page: PreviewPage): PreviewPage {
  return { ...page, headers: { ...page.headers, refresh: String(RETRY_S) } };
}

/** Returns a page with a short text. Any page may frame it. */
export function noticePage(status: number, title: string, text: string): PreviewPage {
  const main = `<h1>${title}</h1>\n<p>${escapedHtml(text)}</p>`;
  const body = htmlPage({ title, style: STYLE, main });
  const headers = {
    "content-type": "text/html; charset=utf-8",
    "content-length": Buffer.byteLength(body),
    "content-security-policy": "default-src 'none'; style-src 'unsafe-inline'",
    "cache-control": "no-store",
  };
  return { status, headers, body };
}
