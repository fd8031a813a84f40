import type { McpServerConfig, McpTransport } from "#sdk";
import { UsageError } from "../errors.ts";
import { readJson } from "./json-file.ts";

/** Options of `mcp add` that describe the server. */
export interface McpServerOptions {
  readonly env: readonly string[];
  readonly header: readonly string[];
  readonly transport: McpTransport | undefined;
}

/** Sources of values that the command line does not contain. */
export interface SecretSources {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly ask: (header: string) => Promise<string>;
}

/**
 * Returns the configuration that the arguments of `mcp add` describe. The gateway rejects options that do not suit the transport.
 *
 * @param words a URL, or a program with its arguments
 * @throws UsageError
 */
export async function mcpServerOf(
  [target = "", ...args]: readonly string[],
  { env, header, transport }: McpServerOptions,
  sources: SecretSources,
): Promise<McpServerConfig> {
  const variables = env.map((text) => {
    const [name, value = sources.env[name]] = splitAt(text, "=");
    if (value === undefined) throw new UsageError(`--env ${name}: The variable is not set. Set it, or write ${name}=VALUE.`);
    return [name, value];
  });
  const headers: [string, string][] = [];
  for (const [name, value] of header.map((text) => splitAt(text, ":"))) headers.push([name, value?.trim() ?? (await sources.ask(name))]);
  return {
    ...(/^https?:\/\//i.test(target) ? { url: target } : { command: target }),
    ...(args.length === 0 ? {} : { args }),
    ...(variables.length === 0 ? {} : { env: Object.fromEntries(variables) }),
    ...(headers.length === 0 ? {} : { headers: Object.fromEntries(headers) }),
    ...(transport === undefined ? {} : { type: transport }),
  };
}

function splitAt(text: string, separator: string): [name: string, value?: string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
}

/** Reads the file of `--mcp-config`, and returns the field for a new session; none without a file. @throws UsageError */
export function readMcpConfig(
  path: string | undefined,
  env: SecretSources["env"] = process.env,
): { mcpServers?: Record<string, McpServerConfig> } {
  if (path === undefined) return {};
  const { mcpServers } = (readJson(path) ?? {}) as { mcpServers?: Record<string, McpServerConfig> };
  if (mcpServers === undefined) throw new UsageError(`${path} must contain an object like {"mcpServers": {"NAME": {"command": …}}}.`);
  const expand = (_key: string, value: unknown) => (typeof value === "string" ? withVariables(value, env, path) : value);
  return { mcpServers: JSON.parse(JSON.stringify(mcpServers), expand) as Record<string, McpServerConfig> };
}

/** Replaces references to environment variables, with an optional default after `:-`, as Claude Code does. @throws UsageError */
function withVariables(text: string, env: SecretSources["env"], path: string): string {
  return text.replace(/\$\{([A-Za-z_]\w*)(?::-([^}]*))?\}/g, (_match, name: string, fallback: string | undefined) => {
    const value = env[name] ?? fallback;
    if (value === undefined) throw new UsageError(`${path} refers to the variable ${name}, which is not set.`);
    return value;
  });
}
