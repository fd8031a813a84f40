import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { type Endpoint, endpointOf, parseEndpoint } from "../../../../packages/network/endpoint.ts";
import type { Variables } from "../../../../packages/network/variables.ts";
import { isProxyVariable } from "./proxy-variables.ts";

/** The scheme and the authority of a URL. */
const URLS = /\b[a-z][a-z\d+]{0,20}:\/\/[^\s/?#"'`,;\\)}]+/gi;
/** `host:port` as a separate value, after `=` or in a list. */
const PAIRS = /(?<=^|[\s="',])(?:[a-z][\w.-]*|\d+(?:\.\d+){3}|\[[\da-f:]+\]):\d+(?=$|[\s"',/])/gi;
/** Ports that URLs of databases omit. */
const PORTS: Readonly<Record<string, number>> = {
  "postgres:": 5432,
  "postgresql:": 5432,
  "mysql:": 3306,
  "redis:": 6379,
  "mongodb:": 27017,
};

/**
 * Returns the destinations that the operator names in an entry: in `env`, `passEnv`, `args` and its MCP servers. Pure.
 *
 * @param gateway the gateway's variables, for `passEnv`
 * @param isReplaced whether programs do not receive the operator's value of a variable
 */
export function namedEndpoints(entry: AgentConfig | undefined, gateway: Variables, isReplaced = (_name: string) => false): Endpoint[] {
  if (entry?.runtime !== "acp" && entry?.runtime !== "ensemble") return [];
  const { env = {}, passEnv = [], args = [] } = entry.runtime === "acp" ? entry : {};
  const own = Object.entries({ ...Object.fromEntries(passEnv.map((name) => [name, gateway[name]])), ...env });
  const servers = Object.values(entry.mcpServers ?? {});
  return [
    ...inVariables(Object.fromEntries(own.filter(([name]) => !isReplaced(name)))),
    ...servers.flatMap((server) => inVariables(server.env ?? {})),
    ...[...args, ...servers.flatMap((server) => [server.url ?? "", ...(server.args ?? [])])].flatMap(inText),
  ];
}

function inVariables(variables: Variables): Endpoint[] {
  return Object.entries(variables).flatMap(([name, value = ""]) => {
    if (isProxyVariable(name)) return [];
    // A pair like PGHOST and PGPORT. HOST and PORT alone indicate where a program listens.
    const port = /.HOST$/.test(name) ? variables[name.replace(/HOST$/, "PORT")] : undefined;
    return inText(port === undefined ? value : `${value} ${value}:${port}`);
  });
}

function inText(text: string): Endpoint[] {
  const urls = (text.match(URLS) ?? []).flatMap((found) => URL.parse(found) ?? []);
  return [
    ...urls.map((url) => endpointOf(url) ?? parseEndpoint(`${url.hostname}:${PORTS[url.protocol]}`)),
    ...(text.match(PAIRS) ?? []).map(parseEndpoint),
  ].flatMap((endpoint) => endpoint ?? []);
}
