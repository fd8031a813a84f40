import { endpointOf } from "../../../../packages/network/endpoint.ts";
import { type StreamingFetch, streamingFetch } from "../../../../packages/network/fetch.ts";
import { type RequestOptions, requestBy, schemeOf } from "../../../../packages/network/route.ts";
import { restrictedRequest } from "../../../core/security/restricted-fetch.ts";
import type { AgentLaunchSettings } from "../../runtime/agent-runtime.ts";
import { NetworkPolicy } from "./network-policy.ts";

/** Returns the `fetch` with which the gateway reaches a session's MCP servers. It obeys the rules that the session's programs obey. */
export function serverFetch(launchSettings: AgentLaunchSettings, servers = launchSettings.mcpServers ?? []): StreamingFetch {
  const { isolation, networks = [] } = launchSettings;
  if (isolation === undefined || isolation.sharesNetwork) return streamingFetch(restrictedRequest(networks));
  const policy = new NetworkPolicy({ ...launchSettings, ...isolation, servers, proxySources: [process.env] });
  return streamingFetch(async (url, options) => {
    const endpoint = endpointOf(url);
    if (endpoint === null) throw new Error("Its URL has no valid host.");
    return requestBy(await policy.route(endpoint, schemeOf(url)), url, options as RequestOptions);
  });
}
