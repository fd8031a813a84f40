import { computed, effect, signal } from "@preact/signals";
import type { Comparison } from "#sdk";
import { route } from "../page/router.ts";
import { connection } from "./client.ts";
import { sessions } from "./sessions.ts";

/** Number of the latest comparisons that are considered. */
const LATEST = 20;
/** Pause between two requests while a comparison is active, in ms. */
const ACTIVE_MS = 2000;
/** Minimum pause between two requests while sessions change, in ms. */
const MIN_PAUSE_MS = 1000;

/** The latest comparisons that run or wait for a choice, newest first. */
export const openComparisons = signal<readonly Comparison[]>([]);

/** ID of the original session of the open comparison that the page shows; null on other pages. */
export const shownOriginId = computed(() => {
  const { value } = route;
  return (value.page === "comparison" && openComparisons.value.find(({ id }) => id === value.comparisonId)?.sessionId) || null;
});

let requestedAt = -MIN_PAUSE_MS;
const reloads = signal(0);
/** Text that changes when anybody starts, continues or keeps an attempt; null until the sessions are known. */
const sessionStates = computed(() => {
  if (sessions.value === null) return null;
  const attempts = new Set(openComparisons.value.flatMap(({ attempts }) => attempts.map(({ sessionId }) => sessionId)));
  return [...sessions.value]
    .map(([id, { session, activeTurn }]) => `${id} ${session.archived} ${attempts.has(id) && activeTurn !== null}`)
    .join();
});

/** Whether attempts or tests still run. Pure. */
export function isActive({ state }: Comparison): boolean {
  return state === "running" || state === "testing";
}

/** Whether it has ended with failed attempts only. Pure. */
export function hasFailed({ state, attempts }: Comparison): boolean {
  return state === "ready" && attempts.every((attempt) => attempt.state === "failed");
}

/** Requests `openComparisons` again. */
export function reloadComparisons(): void {
  reloads.value++;
}

/** Keeps `openComparisons` up to date from now on. Polls only while one is active and the page is visible. */
export function watchComparisons(): void {
  document.addEventListener("visibilitychange", reloadComparisons);
  effect(() => {
    void reloads.value;
    // The start page of a new tenant needs no request.
    if (!sessionStates.value && openComparisons.peek().length === 0) return;
    if (connection.value !== "open" || document.hidden) return;
    let isCurrent = true;
    const show = (latest: readonly Comparison[]) => {
      if (!isCurrent) return;
      openComparisons.value = latest.filter((comparison) => isActive(comparison) || comparison.state === "ready");
      if (latest.some(isActive)) timer = setTimeout(reloadComparisons, ACTIVE_MS);
    };
    const load = () => {
      requestedAt = performance.now();
      import("./rest.ts")
        .then(async ({ rest }) => (await rest.comparisons.list({ limit: LATEST })).body.items)
        .then(show, () => show(openComparisons.peek()));
    };
    let timer = setTimeout(load, requestedAt + MIN_PAUSE_MS - performance.now());
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  });
}
