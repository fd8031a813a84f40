import type { ServiceName } from "../trace/format.ts";

/** A check needs something that the target cannot provide. The check then fails, since a rule that was not checked is not known to hold. */
export class MissingPrerequisite extends Error {
  override readonly name = "MissingPrerequisite";
}

/** Requirements of a check in addition to a running server. */
export interface ServerRequirements {
  /** Requires its own gateway with this environment. */
  env?: Record<string, string>;
  /** Requires killing or stopping the server. */
  restarts?: boolean;
  /** Requires its own Concordance cluster with this number of nodes. */
  nodes?: number;
}

/** Selects a Concordance node. There is always a single gateway. */
export type NodeChoice = number | "leader" | "follower";

/** The servers available to one check, with identities that no other check uses. */
export interface TargetServers {
  /** Returns the address of a server, without a trailing slash. @throws MissingPrerequisite */
  url(service: ServiceName, node?: NodeChoice): Promise<string>;
  /** Returns the token or key of an identity. @throws MissingPrerequisite if the target has no such identity */
  token(identity: string, service: ServiceName): Promise<string>;
  /** Local address to connect from, so that limits per address affect this check only. */
  readonly localAddress: string | undefined;
  /** Predefined variables for traces, such as `tenant`. */
  readonly names: Readonly<Record<string, string>>;
  /** Kills a server, stops it gracefully, or restarts it on the same data. @throws MissingPrerequisite */
  control(how: "kill" | "stop" | "start", service: ServiceName, node?: NodeChoice): Promise<void>;
  /** Returns the process of a server, for signals and resource limits. @throws MissingPrerequisite */
  process(service: ServiceName, node?: NodeChoice): Promise<ServerProcess>;
  end(): Promise<void>;
}

/** A server process started by the suite. */
export interface ServerProcess {
  readonly pid: number;
  signal(signal: NodeJS.Signals): void;
  /** Resolves with the exit code or signal when the process ends. */
  readonly ended: Promise<number | string>;
}

/** The servers to be checked. */
export interface Target {
  servers(needs: ServerRequirements): Promise<TargetServers>;
  /** Number of checks that may run in parallel. */
  readonly parallel: number;
  end(): Promise<void>;
}
