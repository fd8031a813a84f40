import type { Duplex } from "node:stream";
import type { McpServer } from "@agentclientprotocol/sdk";
import type { Command } from "../process/process-group.ts";
import type { TransparentNetwork } from "./network/transparent-network.ts";

/** A sandbox whose runner has started. */
export interface OpenSandbox {
  /** ID of a process on the gateway's machine of which the programs are descendants: bubblewrap, or the first process of a container. */
  readonly pid: number;
  /** Receives the connections to other hosts. A text is the reason why programs need a proxy instead. */
  readonly network: Pick<TransparentNetwork, "egresses"> | string;
  /**
   * Listens on the sandbox's loopback, and passes each connection out. Returns the port.
   *
   * @param port 0 for any free port
   */
  listen(port: number, accept: (connection: Duplex) => void): Promise<number>;
  /** Kills every process from outside. */
  kill(): Promise<void>;
}

/** A service that accompanies a sandbox from outside, such as its proxy. */
export interface SandboxPart {
  /** Whether it serves the sandbox as a whole. A shared sandbox has only that of its first user, and keeps it until its end. */
  readonly isShared?: boolean;
  /** Called each time that the sandbox opens, before its first program starts. @throws AgentError */
  open(sandbox: OpenSandbox): Promise<void>;
  /** Returns the command that runs in place of the given one. */
  adapt?(command: Command): Command | Promise<Command>;
  /** See `Sandbox.adaptServer`. */
  adaptServer?(server: McpServer): McpServer;
  /** Called each time that the sandbox has ended. */
  close(): Promise<void>;
}
