import type { McpServerConfig, TenantMcpServerConfig } from "../../../generated/gateway/types.ts";
import { type McpProblem, problemsOfServer } from "./mcp-config.ts";

/** Adds the values of credentials to the variables or headers of a server. Pure. @param values by variable or header */
export function withCredentials(config: McpServerConfig, values: readonly (readonly [name: string, value: string])[]): McpServerConfig {
  if (config.url === undefined) return { ...config, env: { ...config.env, ...Object.fromEntries(values) } };
  const headers = values.map(([name, value]) => [name, /^authorization$/i.test(name) && !value.includes(" ") ? `Bearer ${value}` : value]);
  return { ...config, headers: { ...config.headers, ...Object.fromEntries(headers) } };
}

/** Returns the mistakes in a server of a tenant that its schema allows. Pure. */
export function problemsOfTenantServer({ credentials = {}, ...config }: TenantMcpServerConfig): McpProblem[] {
  const problems = problemsOfServer(config);
  if (problems.length > 0) return problems;
  const names = Object.keys(credentials);
  const all = [...names, ...Object.keys(config.env ?? config.headers ?? {})];
  if (new Set(config.url === undefined ? all : all.map((name) => name.toLowerCase())).size < all.length) {
    return [{ path: "/credentials", message: "must not set a variable or header twice" }];
  }
  const placeholders = names.map((name) => [name, "value"] as const);
  return problemsOfServer(withCredentials(config, placeholders)).map(({ message }) => ({ path: "/credentials", message }));
}
