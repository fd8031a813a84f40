import { parentPort } from "node:worker_threads";
import { GatewayError } from "../request/gateway-error.ts";
import { type TaskOutcome, type TaskReply, type TaskRequest, type Tasks, toCpuMs } from "./task-protocol.ts";
import { giveWay } from "./thread-priority.ts";

type Handlers<T extends Tasks<T>> = { [Name in keyof T]: (request: T[Name]["request"]) => T[Name]["result"] | Promise<T[Name]["result"]> };

/** Serves the tasks of a `TaskPool`, one at a time. Call it last in a `*.worker.ts`: what runs before it has no deadline. */
export function serveTasks<T extends Tasks<T>>(handlers: Handlers<T>): void {
  parentPort?.on("message", async ({ name, request }: TaskRequest) => {
    try {
      reply({ result: await handlers[name as keyof T](request) });
    } catch (error) {
      reply(error instanceof GatewayError ? { rejection: { code: error.code, message: error.message, data: error.data } } : { error });
    }
  });
  reply({ result: null });
  giveWay();
}

function reply(outcome: TaskOutcome): void {
  parentPort?.postMessage({ ...outcome, cpuMs: toCpuMs(process.threadCpuUsage()) } satisfies TaskReply);
}
