import type { AgentConfig } from "../../generated/gateway/types.ts";

/** Facts about an agent program that it does not announce. */
export interface KnownAgent {
  /** Names of its programs and packages. */
  readonly programs: readonly string[];
  /** Folder of the workspace in which it finds skills by itself. */
  readonly skillsFolder: string;
  /** Prefix of the message with which it reports a new mode, in place of `current_mode_update`. The ID of the mode follows. */
  readonly modeMessagePrefix?: string;
  /** Whether it treats every error of `fs/read_text_file` as a failure. It can then create a file only if that reads as empty before. */
  readonly readsMissingFilesAsEmpty?: boolean;
  /**
   * Environment variable that it sets for its commands, but not for its helper processes or MCP servers. Set for agents that leave
   * commands running after `session/cancel`.
   */
  readonly commandVariable?: string;
  /** Its sign-in by a link or a device code. Without this field, all methods that it offers count as such. */
  readonly signIn?: {
    /** IDs of the methods that work from another machine; the first is the default. */
    readonly methods: readonly string[];
    /** Environment variables that make it print a link instead of opening a browser. */
    readonly env?: Readonly<Record<string, string>>;
    /** Text that it prints when it starts a sign-in by itself, after which it reads a code from its standard input. */
    readonly announcement?: string;
  };
  /** `_meta` of the requests that open a session. */
  readonly sessionMeta?: Readonly<Record<string, unknown>>;
  /** Fields of the notification with which it reports a retry after its key was rejected. Set if it would retry for minutes. */
  readonly keyRetryNotification?: object;
  /** Fields of the notification after which its text is an error message, although it ends the turn normally. */
  readonly failureNotification?: object;
}

const KNOWN_AGENTS: readonly KnownAgent[] = [
  {
    programs: ["claude", "claude-code", "claude-code-acp", "claude-agent-acp"],
    skillsFolder: ".claude/skills",
    commandVariable: "CLAUDE_CODE_CHILD_SESSION",
    sessionMeta: { claudeCode: { emitRawSDKMessages: [{ type: "system", subtype: "api_retry" }] } },
    keyRetryNotification: { method: "_claude/sdkMessage", params: { message: { subtype: "api_retry", error_status: 401 } } },
  },
  {
    programs: ["codex", "codex-acp"],
    skillsFolder: ".agents/skills",
    commandVariable: "CODEX_THREAD_ID",
    signIn: { methods: ["chat-gpt-device-code"] },
    failureNotification: { params: { update: { _meta: { codex: { threadStatus: { type: "systemError" } } } } } },
  },
  {
    programs: ["opencode", "opencode-ai"],
    skillsFolder: ".opencode/skills",
    // Its only method reports success without signing in.
    signIn: { methods: [] },
  },
  {
    programs: ["gemini", "gemini-cli"],
    skillsFolder: ".gemini/skills",
    signIn: { methods: ["oauth-personal"], env: { NO_BROWSER: "true" }, announcement: "Please visit the following URL to authorize" },
    modeMessagePrefix: "[MODE_UPDATE] ",
    readsMissingFilesAsEmpty: true,
  },
];

/** Recognizes the program of an entry in the catalogue by its command line. Pure. */
export function knownAgentOf(entry: AgentConfig): KnownAgent | undefined {
  if (entry.runtime !== "acp") return undefined;
  const names = [entry.command, ...(entry.args ?? [])].flatMap(programsIn);
  return KNOWN_AGENTS.find(({ programs }) => programs.some((name) => names.includes(name)));
}

/** Recognizes a program by the name in its `agentInfo`, for example behind a wrapper script. Pure. */
export function knownAgentNamed(name: string): KnownAgent | undefined {
  return KNOWN_AGENTS.find(({ programs }) => programsIn(name).some((program) => programs.includes(program)));
}

/**
 * Returns the names of the program or package that a part of a command line can mean: the last part of a path, for a package without its
 * version, and the package that a file below `node_modules` belongs to.
 */
function programsIn(word: string): string[] {
  const parts = word.split(/[\\/]/);
  const last = (parts.at(-1) ?? "").replace(/(?<=.)@.*$|\.(exe|cmd|[cm]?js)$/i, "");
  const inModules = parts.lastIndexOf("node_modules");
  const owner = inModules < 0 ? [] : parts.slice(inModules + 1, inModules + 3);
  return [last, ...owner].map((name) => name.toLowerCase());
}
