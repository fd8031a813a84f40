import type { Mutant } from "./mutant.ts";
import { onHttp } from "./tamper.ts";

/** Changes a text in the requests that upload files, or start exports or imports. */
function replacingInRequests(path: "files" | "exports" | "imports", text: string | RegExp, by: string): Parameters<typeof onHttp>[1] {
  return () => ({
    request: (request) =>
      request.path === `/api/v1/${path}` ? { ...request, body: Buffer.from(request.body.toString().replace(text, by)) } : request,
  });
}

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
