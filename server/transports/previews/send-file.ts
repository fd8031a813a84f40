import type { IncomingMessage, ServerResponse } from "node:http";
import { extname } from "node:path";
import { pipeline } from "node:stream/promises";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { PreviewGrant } from "../../sessions/previews/preview-grants.ts";
import type { PreviewTarget } from "../../sessions/previews/preview-targets.ts";
import { responseHeaders } from "./preview-headers.ts";

/** Extensions by media type. */
const EXTENSIONS = {
  "text/html; charset=utf-8": "html htm",
  "text/css; charset=utf-8": "css",
  "text/javascript; charset=utf-8": "js mjs",
  "text/plain; charset=utf-8": "txt md csv log",
  "application/json": "json map",
  "application/xhtml+xml": "xhtml",
  "application/xml": "xml",
  "application/pdf": "pdf",
  "application/wasm": "wasm",
  "image/svg+xml": "svg",
  "image/png": "png",
  "image/jpeg": "jpg jpeg",
  "image/gif": "gif",
  "image/webp": "webp",
  "image/avif": "avif",
  "image/x-icon": "ico",
  "font/woff2": "woff2",
  "audio/mpeg": "mp3",
  "video/mp4": "mp4",
  "video/webm": "webm",
};
const TYPES = new Map(Object.entries(EXTENSIONS).flatMap(([type, names]) => names.split(" ").map((name) => [name, type] as const)));

/** Answers a request with a file of the workspace. @throws GatewayError before anything is sent */
export async function sendFile(request: IncomingMessage, response: ServerResponse, grant: PreviewGrant, target: PreviewTarget) {
  if (request.method !== "GET" && request.method !== "HEAD") return void response.writeHead(405, { allow: "GET, HEAD" }).end();
  const path = requestedPath(request.url ?? "/");
  const { size, bytes } = await target.openFile(path);
  const headers = {
    "content-type": TYPES.get(extname(path).slice(1).toLowerCase()) ?? "application/octet-stream",
    "content-length": String(size),
    "cache-control": "no-store",
    "x-content-type-options": "nosniff",
  };
  response.writeHead(200, responseHeaders(headers, grant));
  // A failure destroys the response.
  await pipeline(request.method === "HEAD" ? [] : bytes, response).catch(() => undefined);
}

function requestedPath(url: string): string {
  const [path = ""] = url.split("?");
  try {
    return decodeURIComponent(path.endsWith("/") ? `${path}index.html` : path).slice(1);
  } catch {
    throw new GatewayError("INVALID_MESSAGE", "The address is not valid.");
  }
}
