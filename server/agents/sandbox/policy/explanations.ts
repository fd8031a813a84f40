import type { SandboxException } from "../../../../generated/gateway/types.ts";

export const OFF: Explanation = {
  cause: "The gateway runs with SANDBOX=off.",
  remedy: "Set SANDBOX to auto or required.",
};

/** Applies to an entry that starts containers, and has a sandbox. */
export const CONTAINERS: Explanation = {
  cause: "The entry in AGENTS_FILE starts docker or podman, which cannot run in its sandbox.",
  remedy: 'Start the program directly, and use SANDBOX_COMMAND for containers. Or set "sandbox": false in the entry.',
};

/** Reasons why an entry runs without a sandbox. That of containers applies only in development mode. */
export const EXEMPTIONS = {
  entry: {
    cause: 'The entry in AGENTS_FILE has "sandbox": false.',
    remedy: "Remove that field.",
  },
  containers: {
    cause: "The entry in AGENTS_FILE starts docker or podman, which cannot run in a sandbox.",
    remedy: 'Start the program directly, and use SANDBOX_COMMAND for containers. "sandbox": true in the entry enforces a sandbox.',
  },
} as const satisfies Record<string, Explanation>;

/** Reasons why sessions with a sandbox are not fully isolated. */
export const EXCEPTIONS = {
  chosenNetwork: {
    kind: "network",
    cause: "Sessions use the machine's network, because their permitted hosts are set to host.",
    remedy: "In SANDBOX_HOSTS or the entry's sandbox.hosts, replace host by public, or by the hosts that agents need.",
  },
  agentFolder: {
    kind: "agent_folder",
    cause:
      "Sessions of all tenants can read and change a folder that the entry in AGENTS_FILE names, such as HOME, and what agents store there.",
    remedy: "Remove HOME, CODEX_HOME, CLAUDE_CONFIG_DIR, GEMINI_CLI_HOME and the XDG variables from the entry, or set SANDBOX=required.",
  },
  exemptAgent: {
    kind: "exempt_agent",
    cause: "Another agent runs without a sandbox, so its sessions can read and change the data of all tenants.",
    remedy: "Give that agent a sandbox, or remove it from AGENTS_FILE.",
  },
  unknownGateway: {
    kind: "unknown_gateway",
    cause: "A gateway of the cluster has not reported whether it starts sandboxes. It is unreachable, or has a version without them.",
    remedy: "Upgrade all gateways, and check that they reach each other.",
  },
} as const satisfies Record<string, SandboxException>;

/** A reason for less isolation, and the steps that end it. Members see both, so they contain no path of the installation. */
export interface Explanation {
  readonly cause: string;
  readonly remedy: string;
}

const IN_CONTAINER = "In a container, use the security options of deploy/compose or deploy/kubernetes-sandbox.";

/** Reasons why a machine cannot start a sandbox. */
export const FAILURES = {
  platform: {
    cause: "Bubblewrap runs only on Linux.",
    remedy: "Run the gateway on Linux, for example in a container, a virtual machine or WSL 2, or set SANDBOX_COMMAND.",
  },
  missing: {
    cause: "Bubblewrap is not installed: there is no bwrap on the gateway's PATH.",
    remedy: "Install the package bubblewrap, and restart the gateway.",
  },
  old: {
    cause: "The installed bubblewrap is too old.",
    remedy: "Install bubblewrap 0.7 or newer, and restart the gateway.",
  },
  setuid: {
    cause: "Bubblewrap is installed with the setuid bit or with capabilities.",
    remedy: "Install it without them, permit user namespaces, and restart the gateway.",
  },
  appArmor: {
    cause: "AppArmor denies bubblewrap the use of its namespaces, as on Ubuntu 24.04.",
    remedy: `Load the profile deploy/apparmor-bwrap, and restart the gateway. ${IN_CONTAINER}`,
  },
  proc: {
    cause: "Parts of /proc are masked or read-only, so a sandbox cannot mount its own.",
    remedy: `${IN_CONTAINER} With systemd, remove ProtectKernelTunables, ProtectKernelLogs and ProtectHostname from the unit.`,
  },
  seccomp: {
    cause: "A seccomp filter denies the system calls that create a sandbox.",
    remedy: `${IN_CONTAINER} With systemd, remove RestrictNamespaces and SystemCallFilter from the unit, and permit AF_NETLINK.`,
  },
  namespaces: {
    cause: "The kernel does not permit user namespaces, or their limit is reached.",
    remedy: "Raise the sysctl user.max_user_namespaces, set kernel.unprivileged_userns_clone to 1 if it exists, and restart the gateway.",
  },
  root: {
    cause: "The gateway runs as root without the capability that root needs to create a user namespace.",
    remedy: "Run it as another user, in a container for example with --user 1000:1000.",
  },
  bubblewrap: {
    cause: "Bubblewrap has failed to start a sandbox.",
    remedy: "Correct the error that diminuendo doctor and the log show, and restart the gateway.",
  },
  command: {
    cause: "SANDBOX_COMMAND has failed to start a sandbox.",
    remedy: "Correct the error that diminuendo doctor and the log show, and restart the gateway.",
  },
} as const satisfies Record<string, Explanation>;

/** Returns the error message of a program that does not start because the machine has no sandbox. Pure. */
export function blockedMessage({ cause, remedy }: Explanation): string {
  return `The gateway runs programs only in a sandbox, and cannot start one. ${cause} ${remedy}`;
}

/** Messages of bubblewrap. The first match counts. */
const BUBBLEWRAP_MESSAGES: readonly (readonly [RegExp, keyof typeof FAILURES])[] = [
  [/Unknown option --/, "old"],
  [/setuid/, "setuid"],
  [/setting up [ug]id map: Permission denied|Failed RTM_NEW(ADDR|LINK)|Failed to make \/ slave: Permission denied/, "appArmor"],
  // Since Linux 5.12, only a process with CAP_SETFCAP can map the user 0.
  [/setting up uid map: Operation not permitted/, "root"],
  [/Can't mount proc|setting up [ug]id map: Read-only file system/, "proc"],
  [/pivot_root.*Operation not permitted|NETLINK_ROUTE socket: Address family/, "seccomp"],
  [/ENOSPC|namespace failed: No space left|kernel does not support user namespaces/, "namespaces"],
];
/** Both a seccomp filter and a sysctl lead to this message, whose wording depends on the version. */
const NOT_PERMITTED = /No permissions to creat\w+ (a )?new namespace|new namespace failed: Operation not permitted/;

/**
 * Explains the output of a bubblewrap that has failed. Pure.
 *
 * @param hasSeccomp whether a seccomp filter applies to this process
 */
export function explainBubblewrap(output: string, hasSeccomp: boolean): Explanation {
  if (NOT_PERMITTED.test(output)) return hasSeccomp ? FAILURES.seccomp : FAILURES.namespaces;
  return FAILURES[BUBBLEWRAP_MESSAGES.find(([message]) => message.test(output))?.[1] ?? "bubblewrap"];
}
