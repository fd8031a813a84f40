using Protocol;

namespace Diminuendo;

/** Settings of an agent's sandboxes. Each one replaces a variable of the gateway. */
model AgentSandboxSettings {
  /** Hosts that sessions may reach, in place of `SANDBOX_HOSTS`. */
  hosts?: string[];

  /** Absolute paths that sessions may read, in place of `SANDBOX_READ`. */
  read?: string[];

  /** Maximum number of processes and threads of a session, in place of `SANDBOX_PROCESSES`. */
  processes?: safeint;

  /** Maximum memory of a session, for example `8GiB`, in place of `SANDBOX_MEMORY`. */
  memory?: string;

  /** Disk space that sessions must leave free, for example `500MiB`, in place of `SANDBOX_DISK_RESERVE`. */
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
 * Kind of an exception: `network` for the machine's network, `home_files` for sign-ins and `.npmrc` in the gateway's home folder,
 * `agent_folder` for a folder that the agent's entry names in place of a home folder, `shared_sign_in` for a sign-in that is stored for all
 * tenants, `exempt_agent` for another agent that runs without a sandbox, `unknown_gateway` for a gateway of the cluster that has not
 * reported its state. Later versions may add others.
 */
union SandboxExceptionKind {
  string,
  "network",
  "home_files",
  "agent_folder",
  "shared_sign_in",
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

  /** Reason why sessions have no sandbox. Absent if they have one, and if sandboxes are off in development mode. */
  cause?: string;

  /** Steps by which the operator gives sessions a sandbox. Present together with `cause`. */
  remedy?: string;

  /** Exceptions of the sandboxes. Empty unless `state` is `active`. */
  exceptions: SandboxException[];
}
