import { PATHS } from "../../../generated/gateway/paths.ts";

/** Maximum size of a probe in bytes. Longer requests are passed to the HTTP server. */
const MAX_BYTES = 1024;
const REQUEST_LINE = `GET ${PATHS["Operations.health"]} HTTP/1.1`;
/** Headers that do not affect the response. */
const HARMLESS = new Set(["user-agent", "accept", "accept-encoding", "accept-language"]);
const HEADER = /^([\w-]+):[ \t]*(?![ \t])([^\0]*)$/;

/** State of the connection after the response to a probe. */
export type Probe = "keep-alive" | "close";

/**
 * Parses a complete request for `/health` that nothing follows. Pure.
 *
 * @param acceptsHost whether the value of `Host` needs no further check
 * @returns null for any other request, which the HTTP server handles
 */
export function readProbe(chunk: Buffer, acceptsHost: (host: string) => boolean = () => true): Probe | null {
  if (chunk.length > MAX_BYTES) return null;
  const [requestLine, ...headers] = chunk.toString("latin1").split("\r\n");
  if (requestLine !== REQUEST_LINE || headers.pop() !== "" || headers.pop() !== "") return null;
  let hosts = 0;
  let after: Probe = "keep-alive";
  for (const header of headers) {
    const [, name = "", value = ""] = HEADER.exec(header) ?? [];
    const field = name.toLowerCase();
    if (field === "host") {
      if (!acceptsHost(value.trim())) return null;
      hosts++;
    } else if (field === "connection") {
      const wish = value.trim().toLowerCase();
      if (wish !== "keep-alive" && wish !== "close") return null;
      after = wish;
    } else if (!HARMLESS.has(field)) return null;
  }
  return hosts === 1 ? after : null;
}
