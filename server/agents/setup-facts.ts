/** Places of the set-up that a user gives to an agent beside its settings. Relative paths are in the home; a name may be `*`. */
export interface SetupFacts {
  /** Folders with hooks, plugins, skills and commands. A private home has symlinks to their entries. */
  readonly folders: readonly string[];
  /** Files that declare hooks. Absolute ones are managed settings. Later ones take precedence. */
  readonly hookFiles: readonly string[];
  /** Folder with the company's managed settings, instructions and policies. */
  readonly managed?: string;
  /** Files that import others with `@PATH`. */
  readonly importingFiles: readonly string[];
  /** Field of `hookFiles` that declares MCP servers. */
  readonly serverField: string;
  /** Agent whose decisions about a project belong to its path. */
  readonly project?: "claude" | "codex" | "gemini";
  /** Entries of a project by which it starts programs, skips questions or uses another model, as lines of `.gitignore` without wildcards. */
  readonly projectEntries: readonly string[];
  /** Files of the workspace that declare hooks. */
  readonly projectHookFiles: readonly string[];
  /** Installed plugins. */
  readonly pluginPaths: readonly string[];
  /** Whether it also has plugins of marketplaces, has a folder for each version of a plugin, or loads plugins as modules of JavaScript. */
  readonly plugins?: "marketplaces" | "versions" | "modules";
  /** Setting that switches all hooks off. */
  readonly hooksOff?: { readonly field: readonly string[]; readonly value: boolean };
  /** Event of guards that it does not fire over the Agent Client Protocol. */
  readonly skippedEvent?: string;
  /** Settings file that lists the hooks that the user trusts, by the path of the file that declares them. It skips all others. */
  readonly trustFile?: string;
  /** Environment variables without which it skips hooks in a new workspace. */
  readonly hookEnvironment?: Readonly<Record<string, string>>;
}

const below = (folder: string, paths: readonly string[]) => paths.map((path) => `${folder}/${path}`);

export const CLAUDE_SETUP: SetupFacts & { readonly managed: string } = {
  folders: below(".claude", [
    "hooks",
    "skills",
    "commands",
    "agents",
    "rules",
    "output-styles",
    "workflows",
    "plugins/cache",
    "plugins/marketplaces",
  ]),
  hookFiles: [
    ...below(".claude", ["settings.json", "skills/*/SKILL.md", "commands/*", "agents/*"]),
    ...below("/etc/claude-code", ["managed-settings.json", "managed-settings.d/*"]),
  ],
  managed: "/etc/claude-code",
  importingFiles: below(".claude", ["CLAUDE.md", "rules/*", "rules/*/*", "commands/*", "commands/*/*", "agents/*", "skills/*/SKILL.md"]),
  serverField: "mcpServers",
  project: "claude",
  projectEntries: [".claude", "/.mcp.json"],
  projectHookFiles: [".claude/settings.json", ".claude/settings.local.json"],
  pluginPaths: [],
  plugins: "marketplaces",
  hooksOff: { field: ["disableAllHooks"], value: true },
};

export const CODEX_SETUP: SetupFacts = {
  folders: [...below(".codex", ["hooks", "skills", "prompts", "plugins/cache"]), ".agents/skills"],
  hookFiles: [
    ...below(".codex", ["config.toml", "hooks.json"]),
    ...below("/etc/codex", ["config.toml", "hooks.json", "requirements.toml"]),
  ],
  managed: "/etc/codex",
  importingFiles: [],
  serverField: "mcp_servers",
  project: "codex",
  projectEntries: ["/.codex"],
  projectHookFiles: [],
  pluginPaths: [".codex/plugins/cache/*/*/*"],
  plugins: "versions",
  hooksOff: { field: ["features", "hooks"], value: false },
  trustFile: ".codex/config.toml",
};

export const OPENCODE_FILES = below(".config/opencode", ["config.json", "opencode.json", "opencode.jsonc"]);

export const OPENCODE_SETUP: SetupFacts = {
  // Without the packages, it would wait for the registry before it loads a plugin.
  folders: [
    ...below(".config/opencode", ["agent", "command", "plugin", "skill", "tool"]).flatMap((folder) => [folder, `${folder}s`]),
    ...[".config/opencode/node_modules", ".claude/skills", ".agents/skills"],
  ],
  hookFiles: [...OPENCODE_FILES, ...below("/etc/opencode", ["opencode.json", "opencode.jsonc"])],
  managed: "/etc/opencode",
  importingFiles: [],
  serverField: "mcp",
  projectEntries: ["/.opencode", "/opencode.json", "/opencode.jsonc"],
  projectHookFiles: [],
  pluginPaths: below(".config/opencode", ["plugin/*", "plugins/*"]),
  plugins: "modules",
};

export const GEMINI_SETUP: SetupFacts = {
  folders: [...below(".gemini", ["hooks", "extensions", "commands", "skills"]), ".agents/skills"],
  hookFiles: ["/etc/gemini-cli/system-defaults.json", ".gemini/settings.json", "/etc/gemini-cli/settings.json"],
  managed: "/etc/gemini-cli",
  importingFiles: [".gemini/GEMINI.md"],
  serverField: "mcpServers",
  project: "gemini",
  projectEntries: ["/.gemini", "/.env"],
  projectHookFiles: [".gemini/settings.json"],
  pluginPaths: [".gemini/extensions/*"],
  hooksOff: { field: ["hooksConfig", "enabled"], value: false },
  skippedEvent: "BeforeTool",
  hookEnvironment: { GEMINI_CLI_TRUST_WORKSPACE: "true" },
};

export const COPILOT_SETUP: SetupFacts = {
  folders: [...below(".copilot", ["hooks", "skills", "agents", "instructions", "extensions", "installed-plugins"]), ".agents/skills"],
  hookFiles: [".copilot/settings.json", ".copilot/hooks/*", ".copilot/mcp-config.json"],
  managed: "/etc/github-copilot",
  importingFiles: [],
  serverField: "mcpServers",
  // It runs `.github/hooks` even in a folder that it does not trust. Skills and agents can declare hooks and servers.
  projectEntries: [
    ...below("/.github", ["hooks", "copilot", "extensions", "agents", "skills", "mcp.json", "lsp.json"]),
    ...CLAUDE_SETUP.projectEntries,
  ],
  projectHookFiles: [],
  pluginPaths: [],
  hooksOff: { field: ["disableAllHooks"], value: true },
};

export const QWEN_SETUP: SetupFacts = {
  folders: [...below(".qwen", ["hooks", "extensions", "commands", "skills", "agents", "rules"]), ".agents/skills"],
  hookFiles: ["/etc/qwen-code/system-defaults.json", ".qwen/settings.json", "/etc/qwen-code/settings.json"],
  managed: "/etc/qwen-code",
  importingFiles: [".qwen/QWEN.md"],
  serverField: "mcpServers",
  projectEntries: ["/.qwen", "/.env", "/.mcp.json", "/.lsp.json"],
  projectHookFiles: [".qwen/settings.json"],
  pluginPaths: [],
  hooksOff: { field: ["disableAllHooks"], value: true },
};

export const PI_SETUP: SetupFacts = {
  folders: [...below(".pi/agent", ["extensions", "skills", "prompts", "npm", "git"]), ".agents/skills"],
  hookFiles: [".pi/agent/mcp.json"],
  importingFiles: [],
  serverField: "mcpServers",
  projectEntries: ["/.pi"],
  projectHookFiles: [],
  pluginPaths: [".pi/agent/extensions/*"],
  plugins: "modules",
};
