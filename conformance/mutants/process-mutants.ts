import type { Mutant } from "./mutant.ts";
import { changed, onHttp, onServerFrame, replacedInBody } from "./tamper.ts";

/** Servers that violate the requirements for terminals. */
export const PROCESS_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "snapshot-empty", rule: "WS-PROCESS-1", about: "Forgets the earlier output of a process." }, (frame) =>
    frame["type"] === "process.screen" && frame["snapshot"] === true ? changed(frame, { data: "" }) : frame,
  ),
  onHttp({ name: "processes-unlisted", rule: "REST-PROCESS-1", about: "Lists no process." }, () => ({
    answer: (request, answer) =>
      request.path.endsWith("/processes") && answer.status === 200 ? { ...answer, body: { items: [] } } : answer,
  })),
  onHttp({ name: "ports-unlisted", rule: "WS-PORTS-1", about: "Lists no port." }, () => ({
    answer: (request, answer) =>
      request.path.endsWith("/processes") && answer.status === 200
        ? { ...answer, body: { ...(answer.body as object), ports: [] } }
        : answer,
  })),
  onHttp({ name: "preview-without-target", rule: "REST-PREVIEW-1", about: "Accepts a preview without a port or a path." }, () => ({
    request: (request) => (request.path.endsWith("/previews") ? replacedInBody(request, "{}", '{"port":5173}') : request),
  })),
];
