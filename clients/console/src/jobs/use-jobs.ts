import { useEffect, useState } from "preact/hooks";
import type { Job, JobState } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { type Loaded, useLoaded } from "../ui/use-loaded.ts";

/** Number of jobs that are added to the list at once. */
const PAGE_SIZE = 50;
/** Time after which the list is loaded again, in ms: while a job runs or is about to, and otherwise. */
const BUSY_REFRESH_MS = 2000;
const IDLE_REFRESH_MS = 10_000;

/** Jobs, newest first. */
export interface LoadedJobs extends Loaded<readonly Job[]> {
  readonly hasMore: boolean;
  readonly loadMore: () => void;
  readonly reload: () => void;
}

/** Loads the jobs with a state, or all if it is null. Keeps the list up to date while the page is visible. */
export function useJobs(state: JobState | null): LoadedJobs {
  const [shown, setShown] = useState(PAGE_SIZE);
  const [loads, setLoads] = useState(0);
  const reload = () => setLoads((count) => count + 1);
  const { value, problem } = useLoaded(() => newestJobs(state, shown + 1), [state, shown, loads]);
  const isBusy = value?.some((job) => job.state === "running" || job.state === "queued") ?? false;
  useEffect(() => {
    const timer = setInterval(() => document.visibilityState === "visible" && reload(), isBusy ? BUSY_REFRESH_MS : IDLE_REFRESH_MS);
    return () => clearInterval(timer);
  }, [isBusy]);
  const hasMore = (value?.length ?? 0) > shown;
  return { value: value?.slice(0, shown) ?? null, problem, hasMore, loadMore: () => setShown(shown + PAGE_SIZE), reload };
}

async function newestJobs(state: JobState | null, count: number): Promise<readonly Job[]> {
  const jobs: Job[] = [];
  for await (const job of rest.jobs.list({ limit: Math.min(count, 200), ...(state === null ? {} : { state }) })) {
    jobs.push(job);
    if (jobs.length === count) break;
  }
  return jobs;
}
