import type { AcpAgent } from "../../generated/gateway/types.ts";
import { isProgram } from "./agent-problems.ts";

/** An agent program that is tested with the gateway. */
interface Program {
  readonly id: string;
  readonly name: string;
  /** Package of npm. */
  readonly packageName: string;
  /** Version of the package that `npm run verify:agents` tests. */
  readonly version: string;
  /** Command that speaks the Agent Client Protocol once the package is installed. */
  readonly command: string;
  /** The vendor's own command, if the package is an adapter for it. */
  readonly vendorCommand?: string;
  readonly args?: readonly string[];
  readonly authMethod?: string;
  /** Names of the keys that it can use, the usual one first. One is enough. */
  readonly credentials: readonly string[];
}

const PROGRAMS: readonly Program[] = [
  {
    id: "claude-code",
    name: "Claude Code",
    packageName: "@agentclientprotocol/claude-agent-acp",
    version: "0.101.0",
    command: "claude-agent-acp",
    vendorCommand: "claude",
    credentials: ["ANTHROPIC_API_KEY", "CLAUDE_CODE_OAUTH_TOKEN"],
  },
  {
    id: "codex",
    name: "Codex",
    packageName: "@agentclientprotocol/codex-acp",
    version: "2.13.0",
    command: "codex-acp",
    vendorCommand: "codex",
    authMethod: "api-key",
    credentials: ["OPENAI_API_KEY"],
  },
  {
    id: "gemini-cli",
    name: "Gemini CLI",
    packageName: "@google/gemini-cli",
    version: "0.72.0",
    command: "gemini",
    args: ["--acp"],
    credentials: ["GEMINI_API_KEY"],
  },
  {
    id: "opencode",
    name: "OpenCode",
    packageName: "opencode-ai",
    version: "1.19.5",
    command: "opencode",
    args: ["acp"],
    credentials: ["ANTHROPIC_API_KEY", "OPENAI_API_KEY", "GOOGLE_GENERATIVE_AI_API_KEY", "OPENROUTER_API_KEY", "OPENCODE_API_KEY"],
  },
];

/** Describes the programs, each with whether it or the vendor's own command is in a folder of `searchPath`. */
export function listPrograms(searchPath: string = process.env["PATH"] ?? "") {
  return Promise.all(
    PROGRAMS.map(async ({ id, name, version, credentials, command, vendorCommand = command }) => ({
      id,
      name,
      version,
      credentials: [...credentials],
      installed: (await isProgram(command, searchPath)) || (await isProgram(vendorCommand, searchPath)),
    })),
  );
}

/**
 * Returns the catalogue entry of a program, without credentials: its installed command, else the tested version through `npx`. Null if the
 * ID is unknown.
 */
export async function configOfProgram(programId: string, searchPath: string = process.env["PATH"] ?? ""): Promise<AcpAgent | null> {
  const program = PROGRAMS.find(({ id }) => id === programId);
  if (program === undefined) return null;
  const { name, packageName, version, command, args = [], authMethod } = program;
  const start = (await isProgram(command, searchPath))
    ? { command, args: [...args] }
    : { command: "npx", args: ["-y", `${packageName}@${version}`, ...args] };
  return { runtime: "acp", title: name, ...start, ...(authMethod === undefined ? {} : { authMethod }) };
}
