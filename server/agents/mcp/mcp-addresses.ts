import { setTimeout as delay } from "node:timers/promises";
import type { McpServer } from "@agentclientprotocol/sdk";
import { invalidField } from "../../core/request/gateway-error.ts";
import type { Resolve } from "../../core/security/proxied-lookup.ts";
import { HostNotPermittedError, NOT_PERMITTED, permittedHost, permittedRoute, REQUEST_MS } from "../../core/security/restricted-fetch.ts";

/**
 * Selects the MCP servers of an editor whose URLs pass `checkMcpUrls`. An editor passes all of its servers to every agent, so the others
 * must not keep a session from opening.
 *
 * @returns the permitted servers, and a text for the user that names the others; null if there are none
 */
export async function permittedMcpServers(
  offered: readonly McpServer[],
  networks: readonly string[],
  resolve?: Resolve,
): Promise<{ servers: McpServer[]; notice: string | null }> {
  const violationOf = urlChecker(networks, resolve);
  const servers: McpServer[] = [];
  const omitted: string[] = [];
  for (const server of offered) {
    const rule = "type" in server ? await violationOf(server.url) : null;
    if (rule === null) servers.push(server);
    else omitted.push(`The MCP server ${server.name} of your editor is not available. Its URL ${rule}.`);
  }
  return { servers, notice: omitted.join("\n\n") || null };
}

/**
 * Checks the URLs of the MCP servers that a member names. It looks their hosts up, because external agents connect by themselves. A host
 * that is unknown passes, so that a server which is down does not keep the session from opening.
 *
 * @param urls each with its path in the request
 * @param networks private addresses and ranges that are permitted
 * @throws GatewayError INVALID_MESSAGE
 */
export async function checkMcpUrls(
  urls: readonly { readonly url: string; readonly path: string }[],
  networks: readonly string[],
  resolve?: Resolve,
): Promise<void> {
  const violationOf = urlChecker(networks, resolve);
  for (const { url, path } of urls) {
    const rule = await violationOf(url);
    if (rule !== null) throw invalidField(path, rule);
  }
}

/**
 * Returns a function that finds the rule that a URL violates, or null. Its calls share one time limit. Await each of them, because
 * look-ups occupy the threads that also read files.
 */
function urlChecker(networks: readonly string[], resolve?: Resolve): (url: string) => Promise<string | null> {
  const deadline = performance.now() + REQUEST_MS;
  return async (text) => {
    const url = URL.parse(text);
    if (url === null || !/^https?:$/.test(url.protocol)) return "must be an http or https URL";
    if (!permittedHost(networks)(url)) return NOT_PERMITTED;
    const leftMs = deadline - performance.now();
    const lookUp = () => permittedRoute(networks, resolve)(url).catch((error: unknown) => error);
    const found = leftMs > 0 ? await Promise.race([lookUp(), delay(leftMs, "late", { ref: false })]) : "late";
    if (found === "late") return `must have a host that can be looked up within ${REQUEST_MS} ms`;
    return found instanceof HostNotPermittedError && found.isPrivate ? NOT_PERMITTED : null;
  };
}
