import type { Mutant } from "./mutant.ts";
import { onHttp } from "./tamper.ts";

const CANCEL_JOB = /^\/api\/v1\/jobs\/([^/]+)\/cancel$/;
const UNKNOWN_JOB = "00000000-0000-4000-8000-000000000001";
const JSON_TYPE = { "content-type": "application/json" };

/** Servers that violate the requirements for jobs. */
export const JOB_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "viewer-runs-jobs", rule: "REST-JOB-1", about: "Lets everybody run dead jobs again." }, () => ({
    answer: ({ path }, answer) =>
      path === "/api/v1/jobs/retry" && answer.status === 403 ? { status: 200, headers: JSON_TYPE, body: { count: 0 } } : answer,
  })),
  onHttp({ name: "cancelled-job-waits", rule: "REST-JOB-2", about: "Only claims to cancel jobs." }, () => ({
    request(request) {
      const [, id] = CANCEL_JOB.exec(request.path) ?? [];
      if (id === undefined || id === UNKNOWN_JOB) return request;
      const job = { id, type: "webhook.deliver", state: "cancelled", priority: "normal", attempts: 1, progress: 0 };
      return { status: 200, headers: JSON_TYPE, body: { ...job, createdAt: "2026-03-12T09:20:00.000Z" } };
    },
  })),
];
