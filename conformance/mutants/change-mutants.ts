import type { Mutant } from "./mutant.ts";
import { onHttp, replacedInBody, withoutField } from "./tamper.ts";

const JSON_TYPE = { "content-type": "application/json" };

/** Servers that violate the requirements for the changes of sessions. */
export const CHANGE_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "delivery-of-nothing", rule: "REST-CHANGES-1", about: "Reports a delivery for a session without a repository." }, () => ({
    answer: ({ method, path }, answer) =>
      method === "POST" && answer.status === 409 && /\/sessions\/[^/]+\/deliveries$/.test(path)
        ? { status: 200, headers: JSON_TYPE, body: { how: "apply" } }
        : answer,
  })),
  onHttp({ name: "unreviewed-commit", rule: "REST-CHANGES-2", about: "Reports a commit of files that were not reviewed." }, () => ({
    answer: ({ method, path }, answer) =>
      method === "POST" && /\/sessions\/[^/]+\/commits$/.test(path) && JSON.stringify(answer.body).includes('"CONFLICT"')
        ? { status: 200, headers: JSON_TYPE, body: { commit: "0".repeat(40), tree: "0".repeat(40) } }
        : answer,
  })),
  onHttp({ name: "settings-unmarked", rule: "REST-CHANGES-3", about: "Shows local settings as the work of the session." }, () => ({
    answer: (_request, answer) => withoutField(answer, "personal"),
  })),
  onHttp({ name: "settings-committed", rule: "REST-CHANGES-4", about: "Commits local settings that nobody has named." }, () => ({
    request: (request) =>
      request.path.endsWith("/commits") ? replacedInBody(request, "{", '{"paths":["CLAUDE.local.md","notes"],') : request,
  })),
];
