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
