import type { McpServer } from "@agentclientprotocol/sdk";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type {
  ErrorDetail,
  McpOAuthConfig,
  McpServerConfig,
  McpServer as McpServerView,
  McpTransport,
  TenantMcpServerConfig,
} from "../../../generated/gateway/types.ts";
import { isLoopbackHost } from "../../../packages/network/public-address.ts";
import { isHeader } from "../../core/util/http-headers.ts";

/* Pure functions on the configuration of an MCP server. */

const SERVER_NAME = new RegExp(SCALARS.McpServerName.pattern);
const VARIABLE_NAME = new RegExp(SCALARS.CredentialName.pattern);

/** The parts of a configuration that are not secret. */
export type McpSummary = Omit<McpServerView, "name" | "source">;

/** Returns the transport of a server, which its fields imply unless it is set. */
export function mcpTransport({ type, url }: McpServerConfig): McpTransport {
  return type ?? (url === undefined ? "stdio" : "http");
}

/** Returns the mistakes in servers by name that their schema allows. */
export function problemsOfServers(servers: Readonly<Record<string, McpServerConfig>>): ErrorDetail[] {
  const { maxLength } = SCALARS.McpServerName;
  return Object.entries(servers).flatMap(([name, config]) =>
    SERVER_NAME.test(name) && name.length <= maxLength
      ? problemsOfServer(config).map(({ path, message }) => ({ path: `/${name}${path}`, message }))
      : [{ path: "", message: `must have names of up to ${maxLength} letters, digits, _ and -, beginning with a letter or digit` }],
  );
}

/** Returns the mistakes in a server that its schema allows. */
export function problemsOfServer(config: McpServerConfig): ErrorDetail[] {
  const { command, args = [], env = {}, url, headers = {} } = config;
  const transport = mcpTransport(config);
  const foreign = transport === "stdio" ? (["url", "headers"] as const) : (["command", "args", "env"] as const);
  const problems = foreign.flatMap((field) =>
    problemIf(config[field] !== undefined, field, `is not allowed with the transport ${transport}`),
  );
  if (transport === "stdio") {
    const texts = Object.entries({ command: [command ?? ""], args, env: Object.values(env) });
    return [
      ...problems,
      ...problemIf(command === undefined, "command", "is required for a server without url"),
      ...problemIf(!Object.keys(env).every((name) => VARIABLE_NAME.test(name)), "env", "must have names of letters, digits and _"),
      ...texts.flatMap(([field, values]) => problemIf(values.join().includes("\0"), field, "must not contain null characters")),
    ];
  }
  return [
    ...problems,
    ...problemIf(!isHttpUrl(url ?? ""), "url", "must be an http or https URL without a user name or password"),
    ...problemIf(
      !Object.entries(headers).every((header) => isHeader(...header)),
      "headers",
      "must have valid names and values of HTTP headers",
    ),
  ];
}

/** @param message the violated rule, without any value */
function problemIf(isWrong: boolean, field: string, message: string): ErrorDetail[] {
  return isWrong ? [{ path: `/${field}`, message }] : [];
}

function isHttpUrl(text: string): boolean {
  const url = URL.parse(text);
  return url !== null && /^https?:$/.test(url.protocol) && url.username === "" && url.password === "";
}

/** Whether a URL may receive a token or a password. */
export function isSecureUrl(text: string): boolean {
  const url = URL.parse(text);
  return url?.protocol === "https:" || (url?.protocol === "http:" && isLoopbackHost(url.hostname.replace(/^\[|\]$/g, "")));
}

function problemsOfOAuth(oauth: McpOAuthConfig, config: McpServerConfig): ErrorDetail[] {
  return [
    ...problemIf(mcpTransport(config) !== "http", "oauth", "requires the transport http"),
    ...problemIf(!isSecureUrl(config.url ?? ""), "url", "must be an https URL for OAuth, except on loopback"),
    ...problemIf(oauth.clientSecret !== undefined && oauth.clientId === undefined, "oauth/clientSecret", "requires a client ID"),
    ...Object.entries<string>({ ...oauth }).flatMap(([field, value]) =>
      problemIf(/[^ -~]|^ | $/.test(value), `oauth/${field}`, "must be printable ASCII without spaces at its ends"),
    ),
  ];
}

/** Returns what clients may see of a valid configuration. Arguments and the path of a URL often contain tokens. */
export function mcpSummary(config: McpServerConfig): McpSummary {
  const { command = "", env = {}, url, headers = {} } = config;
  const type = mcpTransport(config);
  return url === undefined
    ? { type, command, secretNames: Object.keys(env) }
    : { type, origin: new URL(url).origin, secretNames: Object.keys(headers) };
}

/** Converts a valid configuration to the form of the Agent Client Protocol. */
export function toAcpServer(name: string, config: McpServerConfig): McpServer {
  const { command = "", args = [], env = {}, url = "", headers = {} } = config;
  const listOf = (values: Readonly<Record<string, string>>) => Object.entries(values).map(([key, value]) => ({ name: key, value }));
  const type = mcpTransport(config);
  return type === "stdio" ? { name, command, args, env: listOf(env) } : { type, name, url, headers: listOf(headers) };
}

/** Adds the values of credentials to the variables or headers of a server. Pure. @param values by variable or header */
export function withCredentials(config: McpServerConfig, values: readonly (readonly [name: string, value: string])[]): McpServerConfig {
  if (config.url === undefined) return { ...config, env: { ...config.env, ...Object.fromEntries(values) } };
  const headers = values.map(([name, value]) => [name, /^authorization$/i.test(name) && !value.includes(" ") ? `Bearer ${value}` : value]);
  return { ...config, headers: { ...config.headers, ...Object.fromEntries(headers) } };
}

/** Returns the mistakes in a server of a tenant that its schema allows. Pure. */
export function problemsOfTenantServer({ credentials = {}, oauth, ...config }: TenantMcpServerConfig): ErrorDetail[] {
  const problems = [...problemsOfServer(config), ...(oauth === undefined ? [] : problemsOfOAuth(oauth, config))];
  if (problems.length > 0) return problems;
  const names = Object.keys(credentials);
  const all = [...names, ...Object.keys(config.env ?? config.headers ?? {})];
  if (new Set(config.url === undefined ? all : all.map((name) => name.toLowerCase())).size < all.length) {
    return [{ path: "/credentials", message: "must not set a variable or header twice" }];
  }
  const placeholders = names.map((name) => [name, "value"] as const);
  return problemsOfServer(withCredentials(config, placeholders)).map(({ message }) => ({ path: "/credentials", message }));
}
