import type { Server, Socket } from "node:net";

/** Symlink in the data folder to the Unix socket of the holder, whose own path has to be short. */
export const HOLDER_LINK = "handover";
/** Argument and output of `check-config`, by which the running and the installed version report that they hand sockets over. */
export const HANDS_OVER = "hands-over";
/** Requests to the holder: send the sockets, or close them. */
export const TAKE = "t";
export const CLOSE = "c";

/** Argument of the holder. */
export interface HolderSettings {
  readonly path: string;
  readonly link: string;
  /** As configured. */
  readonly host: string;
  readonly port: number;
  /** Inherited descriptors: the listening socket, then connections. */
  readonly descriptors: readonly number[];
}

interface WithHandle {
  readonly _handle: { readonly fd: number; readStop(): void };
}

interface ChildProcessInternals {
  _forkChild(fd: number, serialization: string): void;
}

function childProcessInternals(): ChildProcessInternals {
  return process.getBuiltinModule("node:child_process") as unknown as ChildProcessInternals;
}

/** Returns whether this version of Node.js has the internals that the functions below use. @param socket any open socket */
export function supportsHandover(socket: Server | Socket): boolean {
  const handle = (socket as Partial<WithHandle>)._handle;
  return (
    typeof handle?.fd === "number" && typeof handle.readStop === "function" && typeof childProcessInternals()._forkChild === "function"
  );
}

export function descriptorOf(socket: Server | Socket): number {
  return (socket as unknown as WithHandle)._handle.fd;
}

/**
 * Makes a Unix socket the channel of `process.send`, the only way in which Node.js transfers sockets. It has no public function for
 * that, and `process.execve` closes the channel to a child. The channel closes the descriptor, so never use or destroy the socket again.
 */
export function useAsChannel(socket: Socket): void {
  (socket.unref() as unknown as WithHandle)._handle.readStop();
  childProcessInternals()._forkChild(descriptorOf(socket), "json");
}
