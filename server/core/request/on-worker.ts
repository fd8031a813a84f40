import { type Gateways, OwnedElsewhereError } from "../util/gateways.ts";
import { backgroundRetries, followOwner } from "./follow-owner.ts";
import { GatewayError } from "./gateway-error.ts";

/** Time limit of `askWorker`, in ms. */
const RESPONSE_MS = 3000;

/** Requirements of work that has no session. */
interface WorkerTerms {
  readonly labels: readonly string[];
  /** See `Gateways.workerFor`. */
  readonly key?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Returns words for a message, such as `worker with the label gpu`. */
export function workerWith(labels: readonly string[]): string {
  return labels.length === 0 ? "worker" : `worker with the label${labels.length === 1 ? "" : "s"} ${labels.join(", ")}`;
}

/**
 * Has a whole request handled by a worker with some labels. Call it before anything is changed.
 *
 * @throws OwnedElsewhereError, which the relay follows; GatewayError AGENT_UNAVAILABLE
 */
export function requireWorker(gateways: Pick<Gateways, "workerFor">, labels: readonly string[], key?: string): void {
  const worker = gateways.workerFor(labels, key);
  if (worker !== null) throw new OwnedElsewhereError("work", worker);
}

/**
 * Defines a task that runs on a worker. Each gateway must define it under the same name. Request and result must be JSON. It runs again if
 * the worker is lost.
 *
 * @returns a function that throws GatewayError AGENT_UNAVAILABLE if no worker has the labels, or none answers
 */
export function onWorker<Request, Result>(
  gateways: Pick<Gateways, "workerFor" | "serve" | "call">,
  name: string,
  task: (request: Request, signal: AbortSignal) => Promise<Result>,
): (request: Request, terms: WorkerTerms) => Promise<Result> {
  gateways.serve(name, task);
  return (request, { labels, key, signal = new AbortController().signal }) =>
    followOwner(
      async () => {
        requireWorker(gateways, labels, key);
        return task(request, signal);
      },
      (worker) => gateways.call<Result>(worker, name, request, signal),
      backgroundRetries(() => new GatewayError("AGENT_UNAVAILABLE", `No ${workerWith(labels)} answers. Retry later.`), signal),
    );
}

/** Like `onWorker`, for a fact that a list shows. The result is undefined if no worker responds soon. */
export function askWorker<Request, Result>(
  gateways: Pick<Gateways, "workerFor" | "serve" | "call">,
  name: string,
  answer: (request: Request) => Promise<Result>,
): (request: Request, terms: Omit<WorkerTerms, "signal">) => Promise<Result | undefined> {
  const ask = onWorker(gateways, name, answer);
  return (request, terms) => ask(request, { ...terms, signal: AbortSignal.timeout(RESPONSE_MS) }).catch(() => undefined);
}

/** Returns `Gateways.workerFor` of a gateway that is alone. */
export function onlyWorker(ownLabels: readonly string[]): Gateways["workerFor"] {
  return (labels) => {
    const missing = labels.filter((label) => !ownLabels.includes(label));
    if (missing.length === 0) return null;
    throw new GatewayError("AGENT_UNAVAILABLE", `This gateway is not a ${workerWith(missing)}. Ask an operator to set WORKER_LABELS.`);
  };
}
