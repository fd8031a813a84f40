using Protocol;

namespace Diminuendo;

/**
 * Settings of an agent's sandboxes. Each one replaces a variable of the gateway. Changes apply after a restart of the gateway, from the
 * next turn of each session.
 *
 * In a sandbox, programs run as the user `agent`, with a niceness 10 above the gateway's, and the kernel kills them first when memory runs
 * out. Commands run in bash where it exists, and login shells do not read `/etc/profile`. Temporary files and PostgreSQL's sockets go to
 * one private folder. The agent's instructions describe its folders, hosts and limits. The sandboxes of Claude Code and Codex work inside
 * this one, and that of Codex denies the network and the package caches until the user approves a command. A fork starts without the tools
 * that its original has installed.
 *
 * The session's home always receives the git author, and links to the version managers that are on `PATH` or in `read`. Without a sandbox,
 * it also receives the settings of git, npm, Docker, SSH and cloud tools. Agents without a sandbox use the gateway's own home only for the
 * developer in development mode, and only without credentials or a stored sign-in. When a session first gets its own home, its
 * agent receives the conversation as text.
 *
 * In development mode, the home also receives the following at each start of the agent:
 *
 * - The settings, instructions, hooks, plugins, skills and commands of known agents. Changes are never copied back. Only the developer also
 *   gets MCP servers, imported instructions and managed policy.
 * - The file `.npmrc`. Only the developer also gets the other mirrors of package managers with their logins, but not `.netrc` or Cargo's
 *   `credentials.toml`. A private mirror needs `hosts`.
 * - The sign-ins of known agents, unless the session has a model key or a stored sign-in. The keychain of macOS is not copied. The copy
 *   exists while the agent runs, and after a crash until its next start. A key that a known agent has stored is removed when it exits.
 *
 * If the entry names a folder in `HOME`, `CODEX_HOME`, `CLAUDE_CONFIG_DIR`, `GEMINI_CLI_HOME` or an `XDG_` variable, a sandbox gets a
 * private one in its place. That has the settings, hooks and plugins of known agents, and their key unless `SANDBOX` is `required`.
 *
 * A hook's missing program fails the turn only if the hook guards tool calls, and a command in the background never does. Hooks that a
 * session can change make nothing readable. An unknown program has the hooks of all known agents.
 *
 * The key proxy rejects background requests and follows no redirects. It finds base URLs in the entry's variables and arguments, and in the
 * settings that the home receives, but never in a workspace. If only a file that it cannot trust names one, the agent does not start,
 * because the key may not be meant for the provider. A base URL from a credential must be public, and never receives a key of the operator.
 *
 * An agent's package for `npx` is updated daily unless it has an exact version. A global package takes precedence, and `npx --no` selects
 * that of the workspace. Each session installs it itself if the entry names several packages or a URL.
 *
 * Only the developer's sessions receive a subscription from the gateway's home, or from a folder that the entry names. If that has one,
 * other sessions receive none of the keys there either. Refreshed tokens go back from a session's home to the sign-in of its owner. For an
 * entry with `authMethod`, a key that an agent has stored in the gateway's home is not copied, because it may be another tenant's.
 */
model AgentSandboxSettings {
  /**
   * Hosts that sessions may reach, in place of `SANDBOX_HOSTS`. The gateway checks and relays each TCP connection, and does not read TLS. A
   * `:port` limits an entry to that port.
   *
   * - `git.example.com` permits that name, also in a private network. `*.example.com` permits the names below it, but only on the internet.
   * - An address or range, such as `10.0.0.0/8` or `[fd00::1]:443`, also applies behind a name that another entry permits.
   * - `localhost:5432` makes that port of the gateway's machine appear on the sandbox's own loopback. It needs a port.
   * - `none` and `host` cannot be combined with other entries. An automation can narrow the list, even with `host`.
   *
   * Local and private services need no entry if `env`, `passEnv`, `args` or `mcpServers` name them as a URL or `host:port`. That excludes
   * the gateway's own port, and a tenant's credentials never count. MCP servers on the internet need an entry, also for a model agent. With
   * a key, Codex works without `github.com`, `api.github.com` and `chatgpt.com`.
   *
   * A rejected program gets status 403, the TLS alert `access denied`, or a closed connection, and the session reports
   * `HOST_NOT_PERMITTED`. Rejected telemetry of known agents usually appears only in the log. A connection always opens at first, so
   * `nc -z` proves nothing. DNS returns only addresses, and uses stand-ins from `198.19.0.0/16` for names that are not permitted or have no
   * public IPv4 address to themselves. At most 256 connections are open at once, and one without data closes after an hour. Where programs
   * get an HTTP proxy instead, those that ignore it reach only the permitted ports of `localhost` from 1024 on.
   */
  hosts?: string[];

  /**
   * Absolute paths that sessions may read, in place of `SANDBOX_READ`. Sessions can always read `/usr`, `/opt`, certificates and a few
   * settings in `/etc`, the installations on `PATH`, the agent's program with its package, and the files that its arguments and variables
   * name. Add what the gateway cannot see from the entry, such as the program that a wrapper script starts.
   *
   * The gateway's data and configuration, and the `REPOSITORY_ROOTS` of other tenants, stay hidden even if they are listed here. A running
   * sandbox sees no new entries in a folder that contains a hidden file.
   *
   * If a hook names a script, the script becomes readable with its interpreter, its environment, and the scripts that it calls from its
   * folder. Other files stay hidden because they may be secrets, so list them here. Also list managed settings in `/etc` if the entry names
   * its own folder of settings.
   */
  read?: string[];

  /**
   * Maximum number of processes and threads of a session, in place of `SANDBOX_PROCESSES`. About ten belong to the sandbox itself. The
   * kernel rejects further ones at twice the limit, or at 512 above it if that is more. Without a cgroup, this needs Linux 5.14, `prlimit`
   * and a user other than root.
   */
  processes?: safeint;

  /**
   * Maximum memory of a session, for example `8GiB`, in place of `SANDBOX_MEMORY`. It counts memory and swap, with shared pages counted
   * once, and the files in the temporary folder and in shared memory. Programs find the limit in `/sys/fs/cgroup`, and Go gets three
   * quarters of it as `GOMEMLIMIT`.
   *
   * With a delegated cgroup v2, the kernel throttles a session at an eighth above the limit (at least 32 MiB), stops it twice as far above,
   * and permits no swap. The cgroup needs the controllers `memory` and `pids`. Root and a user's own systemd services get none. After a
   * crash of the gateway, the kernel bounds only the memory that running sandboxes add.
   *
   * If the gateway's own cgroup has a limit, a sixteenth of that is kept in reserve. A session of bubblewrap may then use eight times the
   * memory that is still free, and always 512 MiB. With 8 GiB, for example, two equal builds are stopped at about 3.4 GiB each.
   */
  memory?: string;

  /**
   * Disk space that sessions must leave free, for example `500MiB`, in place of `SANDBOX_DISK_RESERVE`. One inode must also stay free for
   * each 16 KiB of it. Below the reserve, a session can still read, delete, and write 16 MiB or 1,024 files. Beyond that, the gateway kills
   * its writers, and programs that hold large deleted files open.
   */
  diskReserve?: string;
}

/** Field of agents whose programs run on the gateway's machine. */
alias SandboxField = {
  /**
   * Settings of the agent's sandboxes, or `true` for those of the gateway. `SANDBOX=off` rejects both. With `false`, the agent runs without
   * a sandbox, which `SANDBOX=required` rejects.
   */
  sandbox?: AgentSandboxSettings | boolean;
};

/**
 * State of an agent's sandboxes: `active` if its sessions have one, `off` if the gateway uses none, `unavailable` if the gateway's machine
 * cannot start one, `exempt` if the agent's entry runs without one. Later versions may add others.
 */
union SandboxState {
  string,
  "active",
  "off",
  "unavailable",
  "exempt",
}

/**
 * Kind of an exception: `network` for the machine's network, `agent_folder` for a folder that the agent's entry names in place of a home
 * folder, `exempt_agent` for another agent that runs without a sandbox,
 * `unknown_gateway` for a gateway of the cluster that has not reported its state. Later versions may add others.
 */
union SandboxExceptionKind {
  string,
  "network",
  "agent_folder",
  "exempt_agent",
  "unknown_gateway",
}

/** A reason why sessions with a sandbox are not fully isolated. */
model SandboxException {
  kind: SandboxExceptionKind;

  /** Description of the exception and its reason. */
  cause: string;

  /** Steps by which the operator ends the exception. */
  remedy: string;
}

/** Isolation of an agent's sessions. In a cluster, it has the least isolated state and the exceptions of all gateways. */
model AgentSandbox {
  state: SandboxState;

  /**
   * Whether the agent's programs fail to start, instead of running without a sandbox. Present if `state` is `unavailable` outside of
   * development mode.
   */
  blocksPrograms?: boolean;

  /** Reason why sessions have no sandbox. Absent if they have one, and if sandboxes are off in development mode. */
  cause?: string;

  /** Steps by which the operator gives sessions a sandbox. Present together with `cause`. */
  remedy?: string;

  /** Exceptions of the sandboxes. Empty unless `state` is `active`. */
  exceptions: SandboxException[];
}
