import { z } from "zod";
import type { PullRequestCheck } from "../../../../generated/gateway/types.ts";
import { orElse } from "../../failures.ts";
import { type HostedCheck, type HostedChecks, toCheck } from "../code-host.ts";
import type { HostApi } from "../host-api.ts";

export const PIPELINE = z.object({
  id: z.int(),
  project_id: z.int(),
  sha: z.string(),
  ref: z.string(),
  status: z.string(),
  web_url: z.string(),
});
const JOB = z.object({
  id: z.int().optional(),
  name: z.string(),
  status: z.string(),
  allow_failure: z.boolean().nullish(),
  web_url: z.string().nullish(),
  failure_reason: z.string().nullish(),
  downstream_pipeline: PIPELINE.nullish(),
});
const CHECK_STATES: Readonly<Record<string, PullRequestCheck["state"]>> = { success: "passed", failed: "failed", skipped: "skipped" };
/** Maximum number of pipelines whose jobs are read. Each further one is a single check. */
const MAX_PIPELINES = 25;

type Pipeline = z.infer<typeof PIPELINE>;
type Job = z.infer<typeof JOB>;

/**
 * Reads the jobs of a pipeline and of its downstream pipelines. GitLab lists only the last attempt of each.
 *
 * @param projects URL of the projects in the API. Each `rerunKey` is the path of a job below it.
 */
export async function pipelineChecks(api: HostApi, projects: string, top: Pipeline): Promise<HostedChecks> {
  let problem: string | undefined;
  let count = 0;
  const list = async (pipeline: Pipeline, kind: "jobs" | "bridges"): Promise<Job[]> => {
    const url = `${projects}/${pipeline.project_id}/pipelines/${pipeline.id}/${kind}?per_page=100`;
    const jobs = await api.list(z.array(JOB), url).catch(orElse(null, "NOT_FOUND", "INTEGRATION_REFUSED"));
    if (jobs === null) problem ??= `The token may not read the jobs of the pipeline ${pipeline.web_url}.`;
    return jobs ?? [];
  };
  const read = async (pipeline: Pipeline, trigger?: Job): Promise<HostedCheck[]> => {
    if (++count > MAX_PIPELINES) return [];
    const nested = (job: Job): Job =>
      trigger ? { ...job, name: `${trigger.name} / ${job.name}`, allow_failure: trigger.allow_failure || job.allow_failure } : job;
    const pathOf = ({ id }: Job): string => `${pipeline.project_id}/jobs/${id}`;
    const checks: HostedCheck[] = (await list(pipeline, "jobs")).map((job) => ({
      ...jobCheck(nested(job), pathOf(job)),
      readLog: () => api.log(`${projects}/${pathOf(job)}/trace`),
    }));
    for (const bridge of (await list(pipeline, "bridges")).map(nested)) {
      const downstream = bridge.downstream_pipeline ? await read(bridge.downstream_pipeline, bridge) : [];
      checks.push(...withSummary(downstream, jobCheck(bridge, pathOf(bridge))));
    }
    return checks;
  };
  const checks = withSummary(await read(top), jobCheck({ ...top, name: "pipeline" }));
  return { checks, problem };
}

/** Adds the check of a whole pipeline if no job explains its state, as when its configuration is invalid or another service reports to it. */
function withSummary(jobs: HostedCheck[], whole: HostedCheck): HostedCheck[] {
  return jobs.some(({ state, cancelled }) => state === whole.state && cancelled === whole.cancelled) ? jobs : [...jobs, whole];
}

function jobCheck({ name, status, allow_failure: isOptional, web_url: page, failure_reason: reason }: Job, rerunKey?: string): HostedCheck {
  const skipped = toCheck(name, "skipped", page);
  if (status === "canceled") return { ...toCheck(name, "cancelled", page), rerunKey };
  if (isOptional && status === "failed") return { ...skipped, optional: true, rerunKey };
  if (isOptional && status === "manual") return skipped;
  const check = toCheck(name, CHECK_STATES[status] ?? "pending", page);
  return status === "failed" ? { ...check, description: reason?.replaceAll("_", " "), rerunKey } : check;
}
