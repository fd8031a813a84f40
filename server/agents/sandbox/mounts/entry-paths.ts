import { delimiter, isAbsolute, resolve } from "node:path";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { certificateVariables } from "../../../../packages/network/variables.ts";
import { entryMcpServers } from "../../mcp/mcp-support.ts";
import { minimalEnvironment } from "../../process/process-environment.ts";

/**
 * Variables that name folders of software. Other folders stay hidden, because programs keep their state in them, which would show one
 * session to another.
 */
const SOFTWARE_VARIABLE =
  /^((NODE|MODULE|GEM|LD_LIBRARY|PKG_CONFIG)_PATH|PYTHONPATH|CLASSPATH|(JAVA|MAVEN|GRADLE|ANDROID|RUSTUP|GEM)_HOME|(GO|DOTNET_|PYENV_)ROOT|VIRTUAL_ENV|SSL_CERT_DIR|PLAYWRIGHT_BROWSERS_PATH)$/;

/** Absolute paths that the operator has named for an agent and its MCP servers. They need not exist. */
export interface EntryPaths {
  /** Folders of `PATH`. */
  readonly searched: string[];
  readonly programs: string[];
  /** Arguments, and folders of software. */
  readonly named: string[];
  /** Values of other variables. They count only if they are files. */
  readonly files: string[];
}

/** @param gateway the gateway's environment */
export function entryPaths(entry: AgentConfig | undefined, gateway: Readonly<NodeJS.ProcessEnv>): EntryPaths {
  const agent = entry?.runtime === "acp" ? [entry] : [];
  const commands = [...agent, ...Object.values(entry === undefined ? {} : entryMcpServers(entry))];
  const environments = [
    minimalEnvironment(gateway, agent[0]?.passEnv),
    certificateVariables(gateway),
    ...commands.map(({ env = {} }) => env),
  ];
  const variables = environments.flatMap((environment) => Object.entries(environment));
  const valuesOf = (isWanted: (name: string) => boolean) =>
    variables.flatMap(([name, value]) => (isWanted(name) ? value.split(delimiter) : [])).filter((path) => isAbsolute(path));
  const words = [...commands.flatMap(({ args = [] }) => args), ...environments.flatMap((one) => one["NODE_OPTIONS"]?.split(" ") ?? [])];
  return {
    searched: [...new Set(valuesOf((name) => name === "PATH"))],
    programs: commands.flatMap(({ command = "" }) => (command.includes("/") ? [resolve(command)] : [])),
    named: [
      ...words.map((word) => word.replace(/^(-[\w-]+=)?(file:\/\/)?/, "")).filter((path) => isAbsolute(path)),
      ...valuesOf((name) => SOFTWARE_VARIABLE.test(name)),
    ],
    files: valuesOf((name) => name !== "PATH"),
  };
}
