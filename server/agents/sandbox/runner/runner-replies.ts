import type { IncomingHttpHeaders } from "node:http2";
import { constants } from "node:os";
import type { Connection } from "../../../../packages/network/tcp-sockets.ts";
import { type Fields, isRecord } from "../../../core/util/objects.ts";
import type { ExitStatus } from "../../process/process-group.ts";
import type { SandboxProcess } from "../../process/sandbox.ts";

/* Programs of a sandbox can tamper with its runner. Each function returns a reply without unknown fields, or null if it is invalid. */

const MAX_PROCESS_ID = 2 ** 22;

export function parseExitStatus({ exitCode, signal }: Fields): ExitStatus | null {
  if (isBetween(exitCode, 0, 255)) return { exitCode, signal: null };
  // Node.js has no names for real-time signals.
  const isKnown = typeof signal === "string" && Object.hasOwn(constants.signals, signal);
  return exitCode === null ? { exitCode, signal: isKnown ? (signal as NodeJS.Signals) : "SIGKILL" } : null;
}

export function parseProcesses({ processes }: Fields): SandboxProcess[] | null {
  if (!Array.isArray(processes) || !processes.every(isProcess)) return null;
  return processes.map(({ id, ancestors, isOrphan }) => ({ id, ancestors, isOrphan }));
}

export function parsePort({ port }: Fields): number | null {
  return isBetween(port, 1, 65_535) ? port : null;
}

export function parseSocketTable({ table }: Fields): string | null {
  return typeof table === "string" ? table : null;
}

export function parseInodes({ inodes }: Fields): string[] | null {
  return Array.isArray(inodes) && inodes.every((inode) => typeof inode === "string") ? inodes : null;
}

export function parseProcessId({ pid }: IncomingHttpHeaders): number | null {
  return isProcessId(Number(pid)) ? Number(pid) : null;
}

export function parseEnds(headers: IncomingHttpHeaders): Partial<Connection> {
  const [localAddress, remoteAddress] = [String(headers["local-address"]), String(headers["remote-address"])];
  return { localAddress, remoteAddress, remotePort: Number(headers["remote-port"]) };
}

/** Returns the system error that a response reports; null if it reports none. */
export function parseSystemError({ code: sent }: IncomingHttpHeaders): NodeJS.ErrnoException | null {
  if (sent === undefined) return null;
  const code = typeof sent === "string" && Object.hasOwn(constants.errno, sent) ? sent : "EINVAL";
  return Object.assign(new Error(`System error in the sandbox (${code}).`), { code });
}

function isProcess(value: unknown): value is SandboxProcess {
  if (!isRecord(value)) return false;
  const { id, ancestors, isOrphan } = value;
  return isProcessId(id) && Array.isArray(ancestors) && ancestors.every(isProcessId) && typeof isOrphan === "boolean";
}

function isProcessId(value: unknown): value is number {
  return isBetween(value, 1, MAX_PROCESS_ID);
}

function isBetween(value: unknown, min: number, max: number): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= min && value <= max;
}
