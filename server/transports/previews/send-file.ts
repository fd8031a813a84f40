import type { IncomingMessage, ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { PreviewGrant } from "../../sessions/previews/preview-grants.ts";
import type { PreviewTarget } from "../../sessions/previews/preview-targets.ts";
import { contentTypeOf } from "../http/content-type.ts";
import { responseHeaders } from "./preview-headers.ts";

/** Answers a request with a file of the workspace. @throws GatewayError before anything is sent */
export async function sendFile(request: IncomingMessage, response: ServerResponse, grant: PreviewGrant, target: PreviewTarget) {
  if (request.method !== "GET" && request.method !== "HEAD") return void response.writeHead(405, { allow: "GET, HEAD" }).end();
  const path = requestedPath(request.url ?? "/");
  const contentType = await contentTypeOf(path);
  const { size, bytes } = await target.openFile(path);
  const headers = {
    "content-type": contentType,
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
