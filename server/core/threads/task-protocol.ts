import type { ErrorCode } from "../../../generated/gateway/types.ts";
import type { GatewayErrorData } from "../request/gateway-error.ts";

/** Request and result types of the functions of a worker module. Both are copied with the structured clone algorithm. */
export type Tasks<T> = { [Name in keyof T]: { request: unknown; result: unknown } };

export interface TaskRequest {
  readonly name: string;
  readonly request: unknown;
}

/** A message of a thread. The first one is an empty result, which reports that its module is loaded. */
export type TaskReply = { readonly cpuMs: number } & TaskOutcome;

export type TaskOutcome =
  | { readonly result: unknown }
  | { readonly rejection: { readonly code: ErrorCode; readonly message: string; readonly data: GatewayErrorData } }
  | { readonly error: unknown };

export function toCpuMs({ user, system }: NodeJS.CpuUsage): number {
  return (user + system) / 1000;
}

/** A task has exceeded a limit. The message continues a subject such as "The schema", and is safe to send to clients. */
export class TaskLimitError extends Error {
  override readonly name = "TaskLimitError";
  readonly limit: "time" | "memory";

  /** @param value the limit in ms or MiB */
  constructor(limit: "time" | "memory", value: number) {
    super(limit === "time" ? `takes longer than ${value} ms` : `needs more than ${value} MiB of memory`);
    this.limit = limit;
  }
}

/** Restores the class of a buffer, which arrives from another thread as a `Uint8Array`. Does not copy it. */
export function asBuffer({ buffer, byteOffset, byteLength }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength);
}
