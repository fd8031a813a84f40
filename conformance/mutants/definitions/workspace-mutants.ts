import type { Mutant } from "../mutant.ts";
import {
  changed,
  JSON_TYPE,
  onAnswer,
  onBody,
  onHttp,
  onRequest,
  onServerFrame,
  replacedInBody,
  withError,
  withoutField,
} from "../tamper.ts";

/** Servers that violate the requirements for file versions. */
export const FILE_VERSION_MUTANTS: readonly Mutant[] = [
  onServerFrame(
    { name: "ignored-folders-kept", rule: "WS-VERSIONS-1", about: "Creates versions of files in folders excluded by .gitignore." },
    (frame) => (frame["path"] === "kept" ? changed(frame, { path: "out/made" }) : frame),
  ),
];

/** Servers that violate the requirements for checkpoints. */
export const CHECKPOINT_MUTANTS: readonly Mutant[] = [
  onServerFrame(
    { name: "checkpoint-of-another-state", rule: "WS-CHECKPOINT-1", about: "Gives an unchanged workspace another checkpoint." },
    (frame) => (frame["moment"] === "before_turn" ? changed(frame, { checkpoint: "0".repeat(40) }) : frame),
  ),
];

/** Servers that violate the requirements for the changes of sessions. */
export const CHANGE_MUTANTS: readonly Mutant[] = [
  onAnswer(
    { name: "delivery-of-nothing", rule: "REST-CHANGES-1", about: "Reports a delivery for a session without a repository." },
    ({ method, path }, answer) =>
      method === "POST" && answer.status === 409 && /\/sessions\/[^/]+\/deliveries$/.test(path)
        ? { status: 200, headers: JSON_TYPE, body: { how: "apply" } }
        : answer,
  ),
  onAnswer(
    { name: "branch-of-nothing", rule: "REST-BRANCH-1", about: "Reports a branch for a session without a repository." },
    ({ method, path }, answer) =>
      method === "GET" && answer.status === 409 && path.endsWith("/branch")
        ? { status: 200, headers: JSON_TYPE, body: { head: null, isPushed: false, method: "merge" } }
        : answer,
  ),
  onAnswer(
    { name: "name-of-nothing", rule: "REST-BRANCH-2", about: "Renames the branch of a session without a repository." },
    ({ path }, answer) =>
      answer.status === 409 && path.endsWith("/branch/name") ? { status: 200, headers: JSON_TYPE, body: { name: "fix" } } : answer,
  ),
  onAnswer(
    { name: "unreviewed-commit", rule: "REST-CHANGES-2", about: "Reports a commit of files that were not reviewed." },
    ({ method, path }, answer) =>
      method === "POST" && /\/sessions\/[^/]+\/commits$/.test(path) && JSON.stringify(answer.body).includes('"CONFLICT"')
        ? { status: 200, headers: JSON_TYPE, body: { commit: "0".repeat(40), tree: "0".repeat(40) } }
        : answer,
  ),
  onAnswer(
    { name: "draft-without-message", rule: "REST-DRAFT-1", about: "Leaves the commit message of a draft empty." },
    (request, answer) => (request.path.endsWith("/drafts") ? { ...answer, body: { ...(answer.body as object), message: "" } } : answer),
  ),
  onRequest(
    { name: "conversation-keeps-agent", rule: "REST-CONVERSATION-1", about: "Ignores the agent of a new conversation." },
    (request) => (request.path.endsWith("/conversations") ? { ...request, body: Buffer.from("{}".padEnd(request.body.length)) } : request),
  ),
  onRequest(
    { name: "progress-without-key", rule: "REST-SLOW-1", about: "Reports progress to a client that cannot ask again." },
    (request) =>
      request.path.endsWith("/drafts") && "prefer" in request.headers
        ? { ...request, headers: { "idempotency-key": "added", ...request.headers } }
        : request,
  ),
  onAnswer(
    { name: "feedback-of-nothing", rule: "REST-PULL-2", about: "Returns feedback for a session without a pull request." },
    (request, answer) =>
      request.method === "GET" && request.path.endsWith("/pull-request/feedback")
        ? { status: 200, headers: JSON_TYPE, body: { threads: [], checks: [] } }
        : answer,
  ),
  onAnswer(
    { name: "rerun-of-nothing", rule: "REST-PULL-3", about: "Reports a missing pull request as a missing session." },
    ({ path }, answer) =>
      path.endsWith("/pull-request/reruns") && answer.status === 404 ? withError(answer, 404, "SESSION_NOT_FOUND") : answer,
  ),
  onAnswer(
    { name: "preparation-unchecked", rule: "REST-PREPARE-1", about: "Prepares a session with an unknown agent." },
    ({ path }, answer) => (path.endsWith("/prepared-session") ? { status: 204, headers: {}, body: null } : answer),
  ),
  onAnswer({ name: "ways-without-repository", rule: "REST-WAYS-1", about: "Offers a push to every session." }, ({ path }, answer) =>
    path.endsWith("/delivery-ways") ? { ...answer, body: { ways: ["push"] } } : answer,
  ),
  onAnswer(
    { name: "settings-unmarked", rule: "REST-CHANGES-3", about: "Shows local settings as the work of the session." },
    (_request, answer) => withoutField(answer, "personal"),
  ),
  onRequest({ name: "settings-committed", rule: "REST-CHANGES-4", about: "Commits local settings that nobody has named." }, (request) =>
    request.path.endsWith("/commits") ? replacedInBody(request, "{", '{"paths":["CLAUDE.local.md","notes"],') : request,
  ),
  onRequest({ name: "discard-of-another-file", rule: "REST-DISCARD-1", about: "Discards another file than the named one." }, (request) =>
    request.path.endsWith("/discards") ? replacedInBody(request, '"notes"', '"plans"') : request,
  ),
];

/** Servers that violate the requirements for registering repositories. */
export const REGISTRATION_MUTANTS: readonly Mutant[] = [
  onRequest({ name: "repository-with-password", rule: "REST-REPOSITORY-1", about: "Accepts a URL with a password." }, (request) =>
    replacedInBody(request, /(?<=https:\/\/)[^/"@]+@/, ""),
  ),
  onRequest({ name: "repository-stays", rule: "REST-REPOSITORY-3", about: "Ignores a new location." }, (request) =>
    request.method === "PATCH" ? replacedInBody(request, /"location":"[^"]*"/, "") : request,
  ),
  onRequest({ name: "worker-labels-dropped", rule: "REST-WORKER-LABELS-1", about: "Ignores worker labels." }, (request) =>
    replacedInBody(request, /(?<="workerLabels":\[)[^\]]+/, ""),
  ),
  onRequest({ name: "repository-always-trusted", rule: "REST-TRUST-1", about: "Trusts every repository." }, (request) =>
    replacedInBody(request, /(?<="isTrusted":)false/, "true"),
  ),
  onBody(
    { name: "setup-without-review", rule: "REST-SETUP-1", about: "Never asks for the review of a set-up." },
    /\/repositories\/[^/]+\/setup$/,
    (body) => changed(body, { needsReview: false }),
  ),
];

/** Servers that violate the requirements for terminals and previews. */
export const PROCESS_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "snapshot-empty", rule: "WS-PROCESS-1", about: "Forgets the earlier output of a process." }, (frame) =>
    frame["type"] === "process.screen" && frame["snapshot"] === true ? changed(frame, { data: "" }) : frame,
  ),
  onBody({ name: "processes-unlisted", rule: "REST-PROCESS-1", about: "Lists no process." }, /\/processes$/, () => ({ items: [] })),
  onBody({ name: "ports-unlisted", rule: "WS-PORTS-1", about: "Lists no port." }, /\/processes$/, (body) => changed(body, { ports: [] })),
  onRequest({ name: "preview-without-target", rule: "REST-PREVIEW-1", about: "Accepts a preview without a port or a path." }, (request) =>
    request.path.endsWith("/previews") ? replacedInBody(request, "{}", '{"port":5173}') : request,
  ),
];

/** Servers that violate the requirements for disk space. */
export const STORAGE_MUTANTS: readonly Mutant[] = [
  onAnswer(
    { name: "sizes-name-private-sessions", rule: "REST-STORAGE-1", about: "Names private sessions beside their sizes." },
    ({ path }, answer) =>
      path.endsWith("/storage")
        ? { ...answer, body: JSON.parse(JSON.stringify(answer.body).replace('"name":null', '"name":"Secret"')) }
        : answer,
  ),
  onHttp({ name: "freed-files-are-lost", rule: "REST-STORAGE-2", about: "Does not restore a workspace whose space was freed." }, () => {
    let isFreed = false;
    return {
      answer({ path }, answer) {
        isFreed ||= path.endsWith("/storage/free");
        return isFreed && path.endsWith("/files") ? { ...answer, body: { ...(answer.body as object), items: [] } } : answer;
      },
    };
  }),
  onAnswer(
    { name: "frees-during-a-turn", rule: "REST-STORAGE-3", about: "Reports a workspace as reduced while a turn runs in it." },
    ({ path }, answer) =>
      path.endsWith("/storage/free") ? { ...answer, body: { freedBytes: 1, workspaces: [{ state: "noSetup", count: 1 }] } } : answer,
  ),
];
