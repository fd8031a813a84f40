import type { JsonObject, ServiceName } from "../trace/format.ts";
import type { HttpResponse } from "../wire/peer.ts";

/** A check needs something that the target cannot provide. The check is skipped, and its rules are not known to hold. */
export class MissingPrerequisite extends Error {
  override readonly name = "MissingPrerequisite";
}

/** No check can run with the given address, tokens or command. That violates no rule. */
export class UnusableTarget extends Error {
  override readonly name = "UnusableTarget";
}

/** Names of the identities whose tokens can be given for a running target. */
export const IDENTITIES = [
  "owner",
  "admin",
  "billing_admin",
  "member",
  "viewer",
  "newcomer",
  "stranger",
  "expired",
  "forged",
  "full",
  "agent",
];

/** Requirements of a check in addition to a running server. */
export interface ServerRequirements {
  /** Requires its own gateway with this environment. */
  env?: Record<string, string>;
  /** Requires killing or stopping the server. */
  restarts?: boolean;
  /** Requires its own Concordance cluster with this number of nodes. */
  nodes?: number;
  /** Minimum election timeout of that cluster, in ms. */
  electionMs?: number;
  /** Requires its own tenant, although no message that passes its context shows that: it fills the tenant, or calls it directly. */
  ownTenant?: boolean;
  /** Expects the role or the permissions of an owner. */
  fullOwner?: boolean;
  /** Expects what only a gateway with authentication offers. */
  authentication?: boolean;
  /** Belongs to the core profile: works with or without authentication, and whatever else the lists of its tenant contain. */
  core?: boolean;
}

/** An HTTP request of a check, or one that opens a connection. */
export interface Outgoing {
  method: string;
  path: string;
  headers: Record<string, string>;
  body?: string;
}

/** Stands between a check and a gateway that others use, too. */
export interface TrafficFilter {
  /** Called before a connection is opened. @param offered its subprotocols; null for server-sent events @throws MissingPrerequisite */
  open(outgoing: Outgoing, offered: readonly string[] | null): FrameFilter;
  /** Makes a request with `send`. @throws MissingPrerequisite */
  request(outgoing: Outgoing, send: (outgoing: Outgoing) => Promise<HttpResponse>): Promise<HttpResponse>;
}

/** The same for the frames of a connection. */
export interface FrameFilter {
  /** Called before a message is sent. @throws MissingPrerequisite */
  sending(message: JsonObject): void;
  /** Called with each received frame. Returns true if another client has caused it. */
  isForeign(frame: JsonObject): boolean;
  /** Whether a message that creates a session has no response yet. */
  isWaiting(): boolean;
  /** Returns a frame as the check sees it. */
  shown(frame: JsonObject): JsonObject;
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
  /** Present if the check shares its tenant of the gateway with others. */
  readonly filter?: TrafficFilter | undefined;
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
