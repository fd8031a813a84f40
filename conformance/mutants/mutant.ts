import type { Json, JsonObject, ServiceName } from "../trace/format.ts";

/** Frames to forward instead of the received one. */
export type Frames = JsonObject | readonly JsonObject[] | null;

/** Changes to the frames of a WebSocket. Without a handler, frames pass unchanged. */
export interface FrameHandlers {
  /** Handles a frame from the client. */
  toServer?(frame: JsonObject, wire: TamperedWire): Frames;
  /** Handles a frame from the server. */
  toClient?(frame: JsonObject, wire: TamperedWire): Frames;
  /** Handles a client frame that is not a JSON object. Returns true to forward it. */
  raw?(data: Buffer, isBinary: boolean, wire: TamperedWire): boolean;
  /** Returns the close code that the client receives when the server closes the connection. */
  closing?(code: number): number;
}

/** Actions available to a mutant besides forwarding frames. */
export interface TamperedWire {
  readonly path: string;
  answer(frame: JsonObject): void;
  close(code: number): void;
}

/** An HTTP request. */
export interface PassedRequest {
  method: string;
  path: string;
  headers: Record<string, string>;
  body: Buffer;
}

/** An HTTP response. Its body is parsed if it is JSON. */
export interface PassedAnswer {
  status: number;
  headers: Record<string, string>;
  body: Json;
}

/** A server that violates one requirement: the real server behind a proxy that changes its traffic. */
export interface Mutant {
  name: string;
  /** Requirement that it violates. The suite must report it. */
  rule: string;
  /** Description of the violation. */
  about: string;
  service: ServiceName;
  /** True if the proxy alone violates the requirement, by reading everything from the server even if the client reads nothing. */
  isProxyAlone?: boolean;
  /** Starts the mutant for one check. The connections of the check share the state created here. */
  begin(): MutantRun;
}

/** State of a mutant during one check. */
export interface MutantRun {
  /** Identities that use the token of another one. */
  impersonate?: Readonly<Record<string, string>>;
  socket?(path: string): FrameHandlers;
  /** Changes the headers of an upgrade request. */
  upgrade?(headers: Record<string, string>): Record<string, string>;
  /** Changes a request. A returned response is sent without calling the server. */
  request?(request: PassedRequest): PassedRequest | PassedAnswer;
  answer?(request: PassedRequest, answer: PassedAnswer): PassedAnswer;
  /** Changes the response headers of a stream of server-sent events. */
  streamHeaders?(headers: Record<string, string>): Record<string, string>;
  /** Changes a server-sent event. */
  event?(block: string): string | null;
  /** Called after the server was killed or stopped. */
  restarted?(): void;
}
