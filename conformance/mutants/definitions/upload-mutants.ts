import type { Mutant } from "../mutant.ts";
import { changed, onAnswer, onHttp, onRequest, onServerFrame, withoutHeader } from "../tamper.ts";

const CONTENT = /^\/api\/v1\/files\/[^/]+\/content$/;
const RAW = /\/files\/raw\?/;
const LINKS = "/api/v1/links/";

/** Servers that violate the requirements for uploaded files, and for saving and restoring files and rewinding turns. */
export const UPLOAD_MUTANTS: readonly Mutant[] = [
  onRequest({ name: "ranges-ignored", rule: "REST-UPLOAD-1", about: "Returns the whole file instead of the requested part." }, (request) =>
    CONTENT.test(request.path) ? withoutHeader(request, "range") : request,
  ),
  onAnswer({ name: "files-shown-inline", rule: "REST-UPLOAD-2", about: "Lets browsers show every file." }, (request, answer) =>
    CONTENT.test(request.path) ? { ...answer, headers: { ...answer.headers, "content-disposition": "inline" } } : answer,
  ),
  onServerFrame({ name: "upload-not-shown", rule: "REST-UPLOAD-3", about: "The start of a turn lacks its attachments." }, (frame) =>
    frame["type"] === "turn_started" ? changed(frame, { attachments: undefined }) : frame,
  ),
  onAnswer(
    { name: "any-offset-accepted", rule: "REST-UPLOAD-4", about: "Reports success for bytes at a wrong offset." },
    ({ method, path }, answer) =>
      method === "PATCH" && path.startsWith("/api/v1/uploads/") && answer.status === 409
        ? { status: 204, headers: { "upload-offset": "3", "upload-expires": new Date().toUTCString() }, body: "" }
        : answer,
  ),
  onHttp({ name: "altered-link-served", rule: "REST-UPLOAD-5", about: "Serves the last valid link in place of an altered one." }, () => {
    let valid: string | undefined;
    return {
      request: (request) => (request.path.startsWith(LINKS) ? { ...request, path: valid ?? request.path } : request),
      answer({ path }, answer) {
        if (path.startsWith(LINKS) && answer.status === 200) valid = path;
        return answer;
      },
    };
  }),
  onRequest({ name: "permanent-ignored", rule: "REST-UPLOAD-6", about: "Keeps a file that is deleted permanently." }, (request) => ({
    ...request,
    path: request.path.replace("?permanent=true", ""),
  })),
  onRequest({ name: "uploads-reserve-nothing", rule: "REST-UPLOAD-7", about: "Does not count unfinished uploads." }, (request) =>
    request.headers["upload-length"] === "3" ? { ...request, headers: { ...request.headers, "upload-length": "0" } } : request,
  ),
  onRequest(
    { name: "deleted-room-counts", rule: "REST-UPLOAD-8", about: "Keeps the history of a deleted room in the quota." },
    (request) => (request.method === "DELETE" ? { ...request, path: request.path.replace("/rooms/full", "/rooms/empty") } : request),
  ),
  onRequest(
    { name: "final-slash-unknown", rule: "REST-UPLOAD-9", about: "Has no tus endpoint at the path with a final slash." },
    (request) => (request.path === "/api/v1/uploads/" ? { ...request, path: "/api/v1/unknown" } : request),
  ),
  onServerFrame(
    { name: "rewind-keeps-the-files", rule: "WS-REWIND-1", about: "Files keep their content when turns are rewound." },
    (frame) => (frame["type"] === "file_content" && frame["content"] === "one" ? changed(frame, { content: "two" }) : frame),
  ),
  onServerFrame({ name: "rewind-while-busy", rule: "WS-REWIND-2", about: "Reports another error while a turn runs." }, (frame) =>
    frame["type"] === "error" && frame["messageType"] === "rewind_session" ? changed(frame, { code: "INVALID_STATE" }) : frame,
  ),
  onServerFrame({ name: "rewind-hides-what-it-left", rule: "WS-REWIND-4", about: "Does not name the files that it has left." }, (frame) =>
    frame["type"] === "session_rewound" && frame["pathsLeft"] !== undefined ? changed(frame, { pathsLeft: [] }) : frame,
  ),
  onServerFrame({ name: "private-files-forgotten", rule: "REST-REWIND-2", about: "Does not record the permissions of files." }, (frame) =>
    frame["type"] === "file_changed" ? changed(frame, { formerPermissions: undefined }) : frame,
  ),
  onRequest(
    { name: "preview-of-another-turn", rule: "REST-REWIND-1", about: "Does not preview the rewind of a turn that exists." },
    (request) => ({ ...request, path: request.path.replace(/(\/rewind\?turnId=).*/, `$1${crypto.randomUUID()}`) }),
  ),
  onAnswer(
    { name: "workspace-files-inline", rule: "REST-WORKSPACE-1", about: "Lets browsers show workspace files." },
    ({ method, path }, answer) =>
      method === "GET" && RAW.test(path) ? { ...answer, headers: { ...answer.headers, "content-disposition": "inline" } } : answer,
  ),
  onRequest(
    { name: "last-save-wins", rule: "REST-WORKSPACE-2", about: "Replaces a file that has changed since it was read." },
    (request) =>
      RAW.test(request.path) && "if-match" in request.headers ? { ...request, headers: { ...request.headers, "if-match": "*" } } : request,
  ),
  onServerFrame({ name: "restore-is-silent", rule: "WS-REWIND-3", about: "Does not report the new version." }, (frame) =>
    frame["type"] === "file_restored" ? changed(frame, { iteration: 1 }) : frame,
  ),
];
