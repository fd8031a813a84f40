import { signal } from "@preact/signals";
import { type Readiness, UnexpectedAnswerError } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { MAX_MS, readMetrics, type Sample } from "./metrics.ts";

/** Interval between samples in ms. */
const INTERVAL_MS = 5000;

/** The last samples. They stay while other pages are shown. */
export const samples = signal<readonly Sample[]>([]);
/** Reason why there is no new sample; null if there is one. */
export const metricsProblem = signal<string | null>(null);
export const readiness = signal<Readiness | null>(null);
/** Reason why the checks are unknown; null if they are known. */
export const readinessProblem = signal<string | null>(null);

let isSampling = false;

/** Reads metrics and checks regularly. Returns a function that ends this. */
export function startSampling(): () => void {
  const next = () => void sample();
  next();
  const timer = setInterval(next, INTERVAL_MS);
  document.addEventListener("visibilitychange", next);
  return () => {
    clearInterval(timer);
    document.removeEventListener("visibilitychange", next);
  };
}

/** Reads both, unless nobody sees them or the gateway has not answered the last time yet. One of them may be blocked by a proxy. */
async function sample(): Promise<void> {
  if (document.hidden || isSampling) return;
  isSampling = true;
  await Promise.all([
    readSample().then(
      (latest) => {
        samples.value = [...samples.value.filter(({ at }) => latest.at - at <= MAX_MS), latest];
        metricsProblem.value = null;
      },
      (error: Error) => {
        metricsProblem.value = explained(error, "/metrics", "the load");
      },
    ),
    rest.operations.ready().then(
      ({ body }) => {
        readiness.value = body;
        readinessProblem.value = null;
      },
      (error: Error) => {
        readinessProblem.value = explained(error, "/ready", "the dependencies");
      },
    ),
  ]);
  isSampling = false;
}

async function readSample(): Promise<Sample> {
  const { body, status } = await rest.operations.metrics();
  const latest = readMetrics(await body.text(), Date.now());
  // Some proxies respond with their own page, for instance to sign in.
  if (latest === null) throw new UnexpectedAnswerError(status, "The response has no metrics of the gateway.");
  return latest;
}

/** Returns the message of an error, or a better one if something else than the gateway has answered at a path. */
function explained(error: Error, path: string, content: string): string {
  if (!(error instanceof UnexpectedAnswerError)) return error.message;
  return `A reverse proxy answers at ${path} instead of the gateway (HTTP ${error.status}). Allow that path in it to see ${content} here.`;
}
