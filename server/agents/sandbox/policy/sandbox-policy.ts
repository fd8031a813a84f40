import type { SandboxConfig } from "../../../core/config/sandbox.ts";
import { bytesOf } from "../../../core/config/sizes.ts";
import { sharesNetwork } from "../../../core/security/host-rules.ts";
import type { Isolation } from "../../process/isolation.ts";
import type { SandboxSupport } from "./sandbox-support.ts";

/** Default of `SANDBOX_DISK_RESERVE`: a number of bytes, and the largest share of the file system. */
const DISK_RESERVE = { bytes: 1024 ** 3, share: 0.1 };

export interface SandboxPolicyOptions {
  readonly config: SandboxConfig;
  readonly support: SandboxSupport;
  /** See `Isolation.hidden`. */
  readonly hidden: readonly string[];
  /** Size in bytes of the file system that has the workspaces. */
  readonly diskSize: number;
  /** Whether a version without sandboxes has created the data. */
  readonly hasEarlierData: boolean;
}

/** Decides whether and how the programs of each agent are isolated. Pure. */
export class SandboxPolicy {
  /** Whether the installation keeps what it had before sandboxes: the machine's network, `.npmrc` and sign-ins. Never with `required`. */
  readonly isEarlierInstallation: boolean;
  readonly #options: SandboxPolicyOptions;

  constructor(options: SandboxPolicyOptions) {
    this.#options = options;
    this.isEarlierInstallation = options.hasEarlierData && options.config.mode !== "required";
  }

  /** Returns the rules of an agent's sandbox; undefined if its programs run without one. */
  isolationOf(_agentType: string): Isolation | undefined {
    const { config, support, hidden, diskSize } = this.#options;
    if (support.launcher === null) return undefined;
    const { hosts = [this.isEarlierInstallation ? "host" : "public"], read = [], processes, memory, diskReserve = "" } = config.settings;
    return {
      launcher: support.launcher,
      read,
      hidden,
      sharesNetwork: sharesNetwork(hosts),
      hosts,
      limits: {
        processes,
        memory: bytesOf(memory) ?? 0,
        diskReserve: bytesOf(diskReserve) ?? Math.min(DISK_RESERVE.bytes, Math.floor(diskSize * DISK_RESERVE.share)),
      },
    };
  }
}
