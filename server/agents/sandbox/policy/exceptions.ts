import type { SandboxException } from "../../../../generated/gateway/types.ts";
import type { Explanation } from "./failure-causes.ts";

export const OFF: Explanation = {
  cause: "The gateway runs with SANDBOX=off.",
  remedy: "Set SANDBOX to auto or required.",
};

/** Reasons why an entry runs without a sandbox although one is possible. */
export const EXEMPTIONS = {
  entry: {
    cause: 'The entry in AGENTS_FILE has "sandbox": false.',
    remedy: "Remove that field.",
  },
  containers: {
    cause: "The entry in AGENTS_FILE starts docker or podman, which cannot run in a sandbox.",
    remedy: 'Start the program directly, and use SANDBOX_COMMAND for containers. "sandbox": true in the entry enforces a sandbox.',
  },
  hiddenProgram: {
    cause: "The agent's program is in the gateway's data folder, which sandboxes never see.",
    remedy: "Install it elsewhere, for example below /opt, and restart the gateway.",
  },
} as const satisfies Record<string, Explanation>;

/** Reasons why sessions with a sandbox are not fully isolated. */
export const EXCEPTIONS = {
  earlierNetwork: {
    kind: "network",
    cause: "Sessions use the machine's network, because a version without sandboxes has created this installation.",
    remedy: "Set SANDBOX_HOSTS to public, or to the hosts that agents need.",
  },
  chosenNetwork: {
    kind: "network",
    cause: "Sessions use the machine's network, because their permitted hosts are set to host.",
    remedy: "In SANDBOX_HOSTS or the entry's sandbox.hosts, replace host by public, or by the hosts that agents need.",
  },
  homeFiles: {
    kind: "home_files",
    cause: "Sessions share the gateway's .npmrc and agent sign-ins, because a version without sandboxes has created this installation.",
    remedy: "Give tenants or people their own keys or sign-ins, and set SANDBOX=required.",
  },
  agentFolder: {
    kind: "agent_folder",
    cause:
      "Sessions of all tenants can read and change a folder that the entry in AGENTS_FILE names, such as HOME, and what agents store there.",
    remedy: "Remove HOME, CODEX_HOME, CLAUDE_CONFIG_DIR, GEMINI_CLI_HOME and the XDG variables from the entry, or set SANDBOX=required.",
  },
  sharedSignIn: {
    kind: "shared_sign_in",
    cause: "Sessions of all tenants can read and replace the tokens of the sign-in that an operator has stored for the agent.",
    remedy: "Give tenants or people their own keys or sign-ins, and run: diminuendo agents sign-out AGENT",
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
