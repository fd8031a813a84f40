/* The gateway decides on these values, and sends them to the agent host as JSON. */

/** Program that starts the runner in a sandbox. */
export type Launcher =
  | { readonly kind: "bubblewrap"; readonly program: string }
  /** The words of `SANDBOX_COMMAND`, with their placeholders. */
  | { readonly kind: "command"; readonly words: readonly string[] }
  /** The machine cannot start a sandbox, so every program fails with this message. */
  | { readonly kind: "unavailable"; readonly message: string };

/** A file or folder of the machine that is visible in a sandbox. */
export interface Mount {
  readonly source: string;
  /** Path in the sandbox. */
  readonly target: string;
  readonly isWritable: boolean;
}

export interface SandboxLimits {
  /** Processes and threads. */
  readonly processes: number;
  /** Memory in bytes. */
  readonly memory: number;
  /** Disk space in bytes that programs must leave free. */
  readonly diskReserve: number;
}

/**
 * Absolute paths of the files with a session's host grants. They are read for each connection that needs a grant, so a change reaches every
 * process and every gateway without a message. No sandbox contains them.
 */
export interface GrantFiles {
  /** The entries of `SANDBOX_GRANTABLE_HOSTS`, separated by commas. */
  readonly bound: string;
  readonly session: string;
  /** The grants of all repositories. */
  readonly tenant: string;
  /** Not a path: the ID of the session's repository. Null if it has none. */
  readonly repository: string | null;
}

/** Rules of a session's sandbox. */
export interface Isolation {
  readonly launcher: Launcher;
  /** Paths that the operator has made readable. */
  readonly read: readonly string[];
  /** Paths of the gateway and repository roots of other tenants. They stay hidden, also below a readable folder. */
  readonly hidden: readonly string[];
  /** Whether the sandbox shares the machine's network instead of using the proxy. */
  readonly sharesNetwork: boolean;
  /** Hosts and private ranges that the proxy permits, as in `SANDBOX_HOSTS`. */
  readonly hosts: readonly string[];
  /** Whether the agent's entry sets `hosts`, in place of `SANDBOX_HOSTS`. */
  readonly hasOwnHosts?: boolean;
  /** The hosts to which the session is restricted. A destination has to be permitted by both lists. */
  readonly sessionHosts?: readonly string[];
  /** Absent if members cannot permit further hosts. */
  readonly grants?: GrantFiles;
  /** Whether `SANDBOX` is `required`. Sessions then share no folder that an entry names in place of a home. */
  readonly isRequired?: boolean;
  readonly limits: SandboxLimits;
  /** Set if the workspace is a user's project. `supportFolder` has the session's attachments and skills. */
  readonly inPlace?: { readonly supportFolder: string } | undefined;
}

/** A file of a private home that is copied from elsewhere. */
export interface HomeFile {
  /** Path in the home. */
  readonly path: string;
  /** The original, as a path in a folder that no symlink may leave. It need not exist. */
  readonly source: { readonly folder: string; readonly path: string };
}

/** A file of a sign-in. */
export interface SignInFile extends HomeFile {
  /** Whether the session works for its owner. Only then does it receive tokens, and those that it refreshes go back to the original. */
  readonly isOwn?: boolean;
}

/** Something that a hook or an MCP server of the user needs in a sandbox. */
export interface HookNeed {
  /** Event, origin and script of the hook, for messages. */
  readonly hook: string;
  /** Set if `hook` is the name of an MCP server. The agent also starts without it. */
  readonly isServer?: boolean;
  /** The needed thing as the hook names it. */
  readonly name: string;
  /** A `command` is not on the gateway's `PATH`. An `output` needs a writable folder. A `host` is known to be rejected, an `event` never occurs, and a `variable` or an `engine` of containers stays outside. */
  readonly test: "program" | "command" | "file" | "output" | "host" | "event" | "variable" | "engine";
  /** Path in the sandbox, or name of a program on `PATH`. For a host, the remedy. */
  readonly value: string;
}

/** Home folder of a session's programs. */
export interface PrivateHome {
  /** Absolute path. The folder exists. */
  readonly path: string;
  /** Files and folders outside of it that its programs need in a sandbox, such as the cache for packages. */
  readonly mounts: readonly Mount[];
  /** Paths of the user's set-up, to which its symlinks and settings lead. A sandbox shows them like those of `Isolation.read`. */
  readonly readable?: readonly string[];
  /** The agent starts only if its sandbox meets the needs of its hooks. */
  readonly hookNeeds?: readonly HookNeed[];
  /** Sign-in files that it has while programs run, in place of those that known agents have stored. Absent if it stays as it is. */
  readonly signIns?: readonly SignInFile[];
  /** Whether `HOME` may name the gateway's home folder, because `mounts` contains it or parts of it. */
  readonly mountsGatewayHome?: boolean;
  /** Settings files of which it has copies, and whose originals no session can change. */
  readonly operatorSettings?: readonly HomeFile[];
  /** Further settings files that the agent would read without a private home. Sessions can change them, or have no copy. */
  readonly otherSettings?: readonly HomeFile[];
}
