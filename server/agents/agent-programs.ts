import { basename } from "node:path";
import type { AcpAgent, AgentConfig } from "../../generated/gateway/types.ts";

/** An agent program that is tested with the gateway. */
export interface Program {
  readonly id: string;
  readonly name: string;
  /** Package of npm. */
  readonly packageName: string;
  /** Version of the package that `npm run verify:agents` tests. */
  readonly version: string;
  /** Command that speaks the Agent Client Protocol once the package is installed. */
  readonly command: string;
  /** Command that people run in a terminal. It differs from `command` if the package is an adapter. */
  readonly vendorCommand: string;
  /** Set if the package can run the user's `vendorCommand` in place of its own: the variable for the path, and the oldest that works. */
  readonly adapter?: { readonly variable: string; readonly minVersion: string };
  /** Package with `vendorCommand` and its tested version, if the adapter does not depend on it. `adapter.variable` receives its path. */
  readonly vendorPackage?: string;
  /** Set if an unrelated program has the name `vendorCommand`: a folder in the home that only the agent creates. */
  readonly userFolder?: string;
  /** Path of `command` in `node_modules`, if only an install script would link it. `BUILD` stands for a name like `linux-x64`. */
  readonly file?: string;
  /** Whether `command` imports so many modules that the gateway compiles them when it installs the package. */
  readonly hasManyModules?: boolean;
  readonly args?: readonly string[];
  readonly authMethod?: string;
  /** Names of the keys that it can use, the usual one first. One is enough. */
  readonly credentials: readonly string[];
  /** Further variables that it receives from the shell in which `diminuendo` starts. */
  readonly variables?: readonly string[];
}

export const PROGRAMS: readonly Program[] = [
  {
    id: "claude-code",
    name: "Claude Code",
    packageName: "@agentclientprotocol/claude-agent-acp",
    version: "0.117.1",
    command: "claude-agent-acp",
    vendorCommand: "claude",
    adapter: { variable: "CLAUDE_CODE_EXECUTABLE", minVersion: "2.1.328" },
    hasManyModules: true,
    credentials: ["ANTHROPIC_API_KEY", "CLAUDE_CODE_OAUTH_TOKEN"],
    variables: ["ANTHROPIC_AUTH_TOKEN", "CLAUDE_CODE_EXECUTABLE"],
  },
  {
    id: "codex",
    name: "Codex",
    packageName: "@agentclientprotocol/codex-acp",
    version: "2.14.1",
    command: "codex-acp",
    vendorCommand: "codex",
    authMethod: "api-key",
    credentials: ["OPENAI_API_KEY"],
    variables: ["CODEX_PATH"],
  },
  {
    id: "gemini-cli",
    name: "Gemini CLI",
    packageName: "@google/gemini-cli",
    version: "0.72.0",
    command: "gemini",
    vendorCommand: "gemini",
    args: ["--acp"],
    credentials: ["GEMINI_API_KEY"],
  },
  {
    id: "opencode",
    name: "OpenCode",
    packageName: "opencode-ai",
    version: "1.19.5",
    command: "opencode",
    vendorCommand: "opencode",
    file: "opencode-BUILD/bin/opencode",
    args: ["acp"],
    credentials: ["ANTHROPIC_API_KEY", "OPENAI_API_KEY", "GOOGLE_GENERATIVE_AI_API_KEY", "OPENROUTER_API_KEY", "OPENCODE_API_KEY"],
  },
  {
    id: "copilot-cli",
    name: "Copilot CLI",
    packageName: "@github/copilot",
    version: "1.0.102",
    command: "copilot",
    vendorCommand: "copilot",
    userFolder: ".copilot",
    args: ["--acp"],
    credentials: ["COPILOT_GITHUB_TOKEN"],
    variables: ["COPILOT_MODEL", "COPILOT_PROVIDER_BASE_URL", "COPILOT_PROVIDER_TYPE", "COPILOT_PROVIDER_API_KEY"],
  },
  {
    id: "qwen-code",
    name: "Qwen Code",
    packageName: "@qwen-code/qwen-code",
    version: "0.35.1",
    command: "qwen",
    vendorCommand: "qwen",
    args: ["--acp"],
    credentials: ["DASHSCOPE_API_KEY"],
    variables: ["BAILIAN_CODING_PLAN_API_KEY", "OPENAI_API_KEY", "OPENAI_BASE_URL", "OPENAI_MODEL"],
  },
  {
    id: "pi",
    name: "pi (third-party adapter)",
    packageName: "pi-acp",
    version: "0.0.34",
    command: "pi-acp",
    vendorCommand: "pi",
    adapter: { variable: "PI_ACP_PI_COMMAND", minVersion: "1.12.0" },
    vendorPackage: "@earendil-works/pi-coding-agent@1.12.0",
    userFolder: ".pi",
    credentials: ["ANTHROPIC_API_KEY", "OPENAI_API_KEY", "GEMINI_API_KEY", "OPENROUTER_API_KEY"],
  },
];

/** An agent program that is offered if the user has installed it. The gateway treats it as unknown. */
export interface UntestedProgram extends Pick<Program, "name" | "command" | "args" | "credentials" | "userFolder"> {
  /** See `SetupFacts.projectEntries`. Those of the tested programs apply too. */
  readonly projectEntries: readonly string[];
}

export const UNTESTED_PROGRAMS: readonly UntestedProgram[] = [
  {
    name: "Cursor",
    command: "cursor-agent",
    args: ["acp"],
    credentials: ["CURSOR_API_KEY"],
    projectEntries: ["hooks.json", "hooks", "mcp.json", "cli.json", "sandbox.json", "settings.json"].map((name) => `/.cursor/${name}`),
  },
  {
    name: "goose",
    command: "goose",
    args: ["acp"],
    userFolder: ".config/goose",
    credentials: ["ANTHROPIC_API_KEY", "OPENAI_API_KEY"],
    projectEntries: ["/.agents/plugins", "/.goose", "/.config/goose"],
  },
  { name: "Kimi Code", command: "kimi", args: ["acp"], credentials: ["KIMI_API_KEY"], projectEntries: ["/.kimi-code", "/.kimi"] },
  {
    name: "Droid",
    command: "droid",
    args: ["exec", "--output-format", "acp"],
    credentials: ["FACTORY_API_KEY"],
    projectEntries: [".factory"],
  },
];

/**
 * Returns the command line of a catalogue entry that runs a program. Pure.
 *
 * @param own the program's command, if the machine has it. Otherwise the entry names the package, which the gateway installs.
 */
export function commandLineOf({ packageName, args = [] }: Program, own: string | null): { command: string; args: string[] } {
  return own === null ? { command: "npx", args: ["-y", packageName, ...args] } : { command: own, args: [...args] };
}

/** Returns the program whose package an entry names for `npx` without a version. The gateway installs and starts it by itself. Pure. */
export function managedProgramOf(entry: AgentConfig | undefined): Program | undefined {
  if (entry?.runtime !== "acp" || basename(entry.command) !== "npx") return undefined;
  const name = entry.args?.find((word) => word !== "-y" && word !== "--yes");
  return PROGRAMS.find(({ packageName }) => packageName === name);
}

/** Returns an entry with the command and the arguments of its managed program; any other entry as it is. Pure. */
export function withoutNpx(entry: AcpAgent): AcpAgent {
  const program = managedProgramOf(entry);
  if (program === undefined) return entry;
  const { args = [] } = entry;
  return { ...entry, command: program.command, args: args.slice(args.indexOf(program.packageName) + 1) };
}
