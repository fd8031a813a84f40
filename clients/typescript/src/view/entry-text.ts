import type { AuditEntry, JournalData } from "../generated/types.ts";

/** An entry of the audit as text: `who` `action` `resource`, for example "ada@acme.example changed the role of jonas@acme.example". */
export interface EntryText {
  /** Name of the originator, or the ID if it has none. */
  readonly who: string;
  readonly action: string;
  /** Name of the resource, or the ID if it has none. Empty if the action needs none. */
  readonly resource: string;
}

/** A value that differs between the states before and after a change. */
export interface ValueChange {
  /** Names of the value and of the objects around it, in words. Names that are data, such as user IDs, are unchanged. */
  readonly name: string;
  /** Undefined if there was no value. */
  readonly before?: unknown;
  /** Undefined if there is no value any more. */
  readonly after?: unknown;
}

/** Types whose phrase follows from their name: `webhook.created` is "created the webhook". */
type RegularType = Extract<keyof JournalData, `${string}.${"created" | "changed" | "deleted"}`>;
const REGULAR_TYPE = /^(\w+)\.(created|changed|deleted)$/;

/** Phrases that stand between the originator and the name of the resource. Those that end with a full stop need no resource. */
const ACTIONS: Readonly<Record<Exclude<keyof JournalData, RegularType>, string> & Partial<Record<RegularType, string>>> = {
  "session.updated": "changed the session",
  "session.access_changed": "changed who can see the session",
  "session.opened": "opened the private session",
  "session.archived": "archived the session",
  "session.unarchived": "unarchived the session",
  "session.conversation_started": "started a new conversation in the session",
  "session.rewound": "rewound the session",
  "session.file_restored": "restored a file in the session",
  "session.file_saved": "saved a file in the session",
  "session.files_lost": "may have lost files of the session",
  "session.changes_discarded": "discarded changes in the session",
  "session.changes_restored": "undid a discard in the session",
  "session.committed": "committed files in the session",
  "session.process_started": "opened a terminal in the session",
  "session.process_removed": "closed a terminal in the session",
  "session.branch_updated": "updated the branch of the session",
  "session.delivered": "delivered the work of the session",
  "session.settings_changed": "set the agent's options in the session",
  "session.queue_changed": "changed the queued turns of the session",
  "comparison.created": "started a comparison in the session",
  "comparison.ready": "completed a comparison in the session",
  "comparison.feedback_sent": "sent an attempt its failures in the session",
  "comparison.retested": "tested the attempts again in the session",
  "comparison.kept": "kept an attempt of the session",
  "comparison.stopped": "stopped a comparison in the session",
  "review.created": "started a review of the session",
  "review.ready": "completed a review of the session",
  "review.failed": "could not complete a review of the session",
  "review.changed": "dismissed or reopened findings in the session",
  "review.sent": "sent findings to the agent of the session",
  "review.retested": "tested findings again in the session",
  "review.stopped": "stopped a review of the session",
  "session.tests_started": "ran the tests of the session",
  "landing.created": "started to land the session",
  "landing.held": "held the landing of the session",
  "landing.waiting": "let the landing of the session wait",
  "landing.resumed": "continued the landing of the session",
  "landing.retried": "tested the landing of the session again",
  "landing.rejected": "rejected the repair in the landing of the session",
  "landing.approved": "continued the landing of the session",
  "landing.reviewer_chosen": "chose a reviewer for the landing of the session",
  "landing.landed": "landed the session",
  "landing.ready": "left a pull request with passing checks for the session",
  "landing.stopped": "stopped the landing of the session",
  "mcp_connection.started": "started to connect an MCP server.",
  "mcp_connection.created": "connected an MCP server.",
  "mcp_connection.deleted": "disconnected an MCP server.",
  "mcp_server.changed": "set an MCP server for",
  "mcp_server.deleted": "removed an MCP server from",
  "turn.started": "started a turn in the session",
  "turn.steered": "steered a turn in the session",
  "turn.completed": "completed a turn in the session",
  "turn.stopped": "stopped a turn in the session",
  "turn.withdrawn": "withdrew a turn in the session",
  "turn.failed": "failed to complete a turn in the session",
  "question.asked": "asked a question in the session",
  "question.answered": "answered a question in the session",
  "permission.asked": "asked for a permission in the session",
  "permission.answered": "answered a permission request in the session",
  "storage.freed": "freed disk space.",
  "member.joined": "joined.",
  "member.added": "added the member",
  "member.role_changed": "changed the role of",
  "member.email_changed": "got a new email address.",
  "member.removed": "removed the member",
  "member.erased": "erased the former member",
  "member.signed_in": "signed in.",
  "member.signed_out": "signed out.",
  "member.sign_in_failed": "rejected a sign-in as",
  "member.password_changed": "changed the password.",
  "member.passkey_added": "added a passkey.",
  "member.passkey_removed": "removed a passkey.",
  "member.two_factor_enabled": "turned on two-factor authentication.",
  "member.two_factor_disabled": "turned off two-factor authentication.",
  "invitation.created": "created the invitation for",
  "invitation.accepted": "accepted the invitation for",
  "invitation.deleted": "deleted the invitation for",
  "api_key.created": "created the API key",
  "api_key.changed": "changed the API key",
  "api_key.rotated": "replaced the secret of the API key",
  "api_key.deleted": "deleted the API key",
  "sign_in_provider.created": "set up the single sign-on provider",
  "sign_in_provider.changed": "changed the single sign-on provider",
  "sign_in_provider.deleted": "deleted the single sign-on provider",
  "host_grant.created": "permitted a host for",
  "host_grant.deleted": "revoked a host of",
  "permission_rule.created": "always allowed something in a repository.",
  "permission_rule.applied": "allowed a request by a rule in the session",
  "permission_rule.deleted": "withdrew a permission rule.",
  "personal_credential.changed": "stored a personal credential.",
  "personal_credential.deleted": "deleted a personal credential of",
  "personal_sign_in.started": "started to sign in to an agent.",
  "personal_sign_in.created": "signed in to an agent.",
  "personal_sign_in.deleted": "signed out of an agent.",
  "credential.key_rotated": "rotated the encryption key of",
  "integration.connected": "connected the service",
  "integration.changed": "changed the connection to",
  "integration.disconnected": "disconnected the service",
  "webhook.rotated": "replaced the secret of the webhook",
  "webhook.disabled": "disabled the webhook",
  "webhook.tested": "tested the webhook",
  "session.imported": "imported the session",
  "export.created": "started an export.",
  "export.completed": "completed an export.",
  "export.failed": "could not complete an export.",
  "import.created": "started an import.",
  "import.completed": "completed an import.",
  "import.failed": "could not complete an import.",
  "issue.created": "created an issue at",
  "comment.created": "wrote a comment at",
  "branch.renamed": "renamed the branch of the session",
  "pull_request.created": "created a pull request at",
  "pull_request.merge_requested": "asked to merge the pull request of the session",
  "pull_request.merged": "merged the pull request of the session",
  "pull_request.proposed": "proposed a commit of the session",
  "pull_request.found": "found a pull request of the session",
  "pull_request.auto_merge_enabled": "turned on the automatic merge of the session",
  "pull_request.auto_merge_cancelled": "turned off the automatic merge of the session",
  "pull_request.replied": "replied in the pull request of the session",
  "pull_request.thread_resolved": "resolved a thread in the pull request of the session",
  "pull_request.review_requested": "requested a review of the pull request of the session",
  "pull_request.checks_restarted": "restarted checks of the pull request of the session",
  "pull_request.branch_deleted": "deleted the merged branch of the session",
  "automation.paused": "paused the automation",
  "automation.resumed": "resumed the automation",
  "automation_run.created": "added a run of the automation",
  "automation_run.held": "held back a run of the automation",
  "automation_run.released": "released a run of the automation",
  "automation_run.started": "started a run of the automation",
  "automation_run.waiting": "is waiting for approval of a run of the automation",
  "automation_run.decided": "made a decision about a run of the automation",
  "automation_run.succeeded": "completed a run of the automation",
  "automation_run.posted": "posted at GitHub the result of the automation",
  "automation_run.failed": "failed to complete a run of the automation",
  "automation_run.cancelled": "cancelled a run of the automation",
  "file.uploaded": "uploaded the file",
  "file.restored": "restored the file",
  "file.purged": "permanently removed the file",
  "file.signed": "created a link to the file",
  "visitor.revoked": "revoked the room tokens of the visitor",
  "credits.spent": "spent credits in the session",
  "credits.granted": "added credits to the",
  "budget.changed": "changed the",
  "budget.exceeded": "noticed an exceeded soft limit:",
  "budget.reached": "rejected a turn at a hard limit:",
  "configuration.changed": "changed the entry",
  "configuration.deleted": "deleted the entry",
  "configuration.skipped": "could not record all changes of the configuration.",
  "notification.created": "was notified",
  "notification.read": "read a notification",
  "notification.all_read": "read all notifications",
  "notification.closed": "closed notifications",
  "access.denied": "was denied",
  "job.dead": "gave up on the job",
  "job.cancelled": "cancelled the job",
  "job.retried": "retried the job",
};

/** Describes an entry for people. Types of newer gateways are described by their names. Pure. */
export function describeEntry({ type, subject, actor, data, before, after, actorname, subjectname }: AuditEntry): EntryText {
  const who = actorname ?? nameOfActor(actor);
  if (type === ("access.denied" satisfies keyof JournalData)) {
    const count = Number(data["count"]);
    return { who, action: "was denied", resource: `${data["action"]}${count > 1 ? ` (${count} times)` : ""}` };
  }
  const action = actionOf(type);
  if (action.endsWith(".")) return { who, action: action.slice(0, -1), resource: "" };
  const isNew = before === null && after !== null;
  return {
    who,
    action: isNew ? action.replace(/^changed/, "created") : action,
    resource: subjectname ?? subject.slice(subject.indexOf("/") + 1),
  };
}

function actionOf(type: string): string {
  const listed = Object.hasOwn(ACTIONS, type) ? ACTIONS[type as keyof JournalData] : undefined;
  return listed ?? (REGULAR_TYPE.test(type) ? type.replace(REGULAR_TYPE, "$2 the $1") : `${type}:`).replace(/[._]/g, " ");
}

function nameOfActor(actor: string): string {
  if (actor === "system") return "the gateway";
  const colon = actor.indexOf(":");
  const [kind, id] = [actor.slice(0, colon), actor.slice(colon + 1)];
  return { user: id, key: `API key ${id}`, agent: `agent ${id}`, operator: `operator ${id}`, directory: `directory ${id}` }[kind] ?? actor;
}

/** Returns the values that differ between the states before and after a change. Pure. */
export function changesOf({ before, after }: Pick<AuditEntry, "before" | "after">): ValueChange[] {
  return compare(before, after, "");
}

/** Fields whose keys are data: user IDs, agent types, or names of models, options, variables and the like. */
const MAP_FIELD = /^(members|prices|models|cost|options|credentials|secretHeaders|headers|env|metadata|properties)$/;

function compare(before: unknown, after: unknown, name: string, isMap = false): ValueChange[] {
  if (isObject(before ?? after) && isObject(after ?? before)) {
    const [old, now] = [Object(before ?? {}), Object(after ?? {})] as Record<string, unknown>[];
    const names = new Set([...Object.keys(old ?? {}), ...Object.keys(now ?? {})]);
    return [...names].flatMap((key) =>
      compare(old?.[key], now?.[key], `${name} ${isMap ? key : words(key)}`.trim(), !isMap && MAP_FIELD.test(key)),
    );
  }
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  return [{ name, ...(before === undefined ? {} : { before }), ...(after === undefined ? {} : { after }) }];
}

function isObject(value: unknown): boolean {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof BigInt);
}

/** Returns a name such as `allowedAddresses` as words. */
function words(name: string): string {
  return name.replace(/([a-z])([A-Z])/g, (_, end: string, start: string) => `${end} ${start.toLowerCase()}`);
}
