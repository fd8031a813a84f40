import type { Mutant } from "../mutant.ts";
import { JSON_TYPE, onAnswer, onHttp, onRequest, replacedInBody } from "../tamper.ts";

const CANCEL_JOB = /^\/api\/v1\/jobs\/([^/]+)\/cancel$/;
const UNKNOWN_JOB = "00000000-0000-4000-8000-000000000001";

/** Servers that violate the requirements for jobs. */
export const JOB_MUTANTS: readonly Mutant[] = [
  onAnswer({ name: "viewer-runs-jobs", rule: "REST-JOB-1", about: "Lets everybody run dead jobs again." }, ({ path }, answer) =>
    path === "/api/v1/jobs/retry" && answer.status === 403 ? { status: 200, headers: JSON_TYPE, body: { count: 0 } } : answer,
  ),
  onRequest({ name: "cancelled-job-waits", rule: "REST-JOB-2", about: "Only claims to cancel jobs." }, (request) => {
    const [, id] = CANCEL_JOB.exec(request.path) ?? [];
    if (id === undefined || id === UNKNOWN_JOB) return request;
    const job = { id, type: "webhook.deliver", state: "cancelled", priority: "normal", attempts: 1, progress: 0 };
    return { status: 200, headers: JSON_TYPE, body: { ...job, createdAt: "2026-03-12T09:20:00.000Z" } };
  }),
];

/** Servers that violate the requirements for exports and imports. */
export const TRANSFER_MUTANTS: readonly Mutant[] = [
  onHttp(
    { name: "import-makes-no-copy", rule: "REST-TRANSFER-1", about: "Does not import a session again." },
    replacingInRequests("imports", '"copyExisting":true', '"copyExisting":false'),
  ),
  onHttp(
    { name: "dry-run-imports", rule: "REST-TRANSFER-2", about: "A dry run imports." },
    replacingInRequests("imports", '"dryRun":true', '"dryRun":false'),
  ),
  onHttp(
    { name: "import-duplicates", rule: "REST-TRANSFER-3", about: "Imports sessions again that the tenant has." },
    replacingInRequests("imports", '"copyExisting":false', '"copyExisting":true'),
  ),
  onHttp(
    { name: "import-shares-logs", rule: "REST-LOGS-1", about: "Shows the sessions of imported logs to the tenant." },
    replacingInRequests("imports", /^\{/, '{"visibility":"tenant",'),
  ),
  onHttp(
    { name: "import-drops-sources", rule: "REST-SOURCES-1", about: "Ignores the sources of ChatGPT's answers." },
    replacingInRequests("files", "content_references", "ignored_references"),
  ),
  onHttp(
    { name: "export-guesses-the-session", rule: "REST-TRANSFER-4", about: "Exports all sessions if none is named." },
    replacingInRequests("exports", /^\{"what":"session"\}$/, '{"what":"sessions"}'),
  ),
];

/** Changes a text in the requests that upload files, or start exports or imports. */
function replacingInRequests(path: "files" | "exports" | "imports", text: string | RegExp, by: string): Parameters<typeof onHttp>[1] {
  return () => ({
    request: (request) => (request.path === `/api/v1/${path}` ? replacedInBody(request, text, by) : request),
  });
}
