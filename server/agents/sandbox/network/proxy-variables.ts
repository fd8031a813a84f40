import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import type { Variables } from "../../../../packages/network/variables.ts";
import type { Environment } from "../../process/process-environment.ts";

/** Hosts that programs reach without the proxy: the sandbox's own loopback, with its relayed ports. */
const INNER_HOSTS = "localhost,127.0.0.1,::1,0.0.0.0,.localhost";
const JAVA_INNER_HOSTS = "localhost|127.*|[::1]|0.0.0.0|*.localhost";
/** Variables in which tools look for a proxy. */
const PROXY = /^(https?|all|ftp|wss?|grpc|pip|cargo_http|npm_config(_https?)?|(yarn|global_agent)(_https?)?)_proxy$/i;
const NO_PROXY = /^(no_proxy|no_grpc_proxy|npm_config_noproxy|global_agent_no_proxy)$/i;

/** Whether a variable names a proxy or the exceptions from it. */
export function isProxyVariable(name: string): boolean {
  return PROXY.test(name) || NO_PROXY.test(name);
}

/** Returns the environment without any proxy, which is out of reach and may have credentials. Pure. */
export function withoutProxy(environment: Environment): Environment {
  return Object.fromEntries(Object.entries(environment).filter(([name]) => !isProxyVariable(name)));
}

/** Returns the environment with the session's proxy in place of any other. Pure. */
export function withProxy(environment: Environment, port: number): Environment {
  const usual = ["HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY"].flatMap((name) => [name, name.toLowerCase()]);
  // Yarn 2 and later read only their own variables.
  const names = [...usual, "YARN_HTTP_PROXY", "YARN_HTTPS_PROXY", ...Object.keys(environment).filter(isProxyVariable)];
  const values = names.map((name) => [name, NO_PROXY.test(name) ? INNER_HOSTS : `http://127.0.0.1:${port}`]);
  const java = `${environment["JAVA_TOOL_OPTIONS"] ?? ""} ${javaOptions(port)}`.trim();
  return { ...environment, ...Object.fromEntries(values), NODE_USE_ENV_PROXY: "1", JAVA_TOOL_OPTIONS: java };
}

/** Java reads a proxy only from system properties, and Maven 3.9 only with a further one. Of two values, the later one counts. */
function javaOptions(port: number): string {
  const proxies = ["http", "https"].flatMap((scheme) => [`${scheme}.proxyHost=127.0.0.1`, `${scheme}.proxyPort=${port}`]);
  const properties = [...proxies, `http.nonProxyHosts=${JAVA_INNER_HOSTS}`, "aether.connector.http.useSystemProperties=true"];
  return properties.map((property) => `-D${property}`).join(" ");
}

/** Returns the variables that name the operator's proxy for an agent, in the order of their precedence. */
export function proxySources(entry: AgentConfig | undefined, gateway: Variables): Variables[] {
  return [(entry?.runtime === "acp" && entry.env) || {}, gateway];
}
