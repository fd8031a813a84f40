import type { IncomingMessage } from "../conversations/channel.ts";

interface Named {
  readonly id: string;
  readonly name: string;
}

interface Comment {
  readonly id: string;
  readonly body: string;
  /** ISO 8601. */
  readonly createdAt: string;
  /** Null if an integration or a person of another service has written it. */
  readonly user: Named | null;
}

/** An entry in the history of an issue. */
interface Change {
  readonly id: string;
  /** ISO 8601. */
  readonly createdAt: string;
  /** Null if a rule or an integration has made it. */
  readonly actorId: string | null;
  readonly fromAssigneeId: string | null;
  readonly toAssigneeId: string | null;
  readonly addedLabelIds: readonly string[] | null;
  readonly removedLabelIds: readonly string[] | null;
}

/** An issue as `ISSUE_FIELDS` has it. */
export interface LinearIssue {
  readonly id: string;
  readonly identifier: string;
  readonly title: string;
  readonly description: string | null;
  readonly url: string;
  readonly state: { readonly type: string };
  /** ISO 8601. */
  readonly completedAt: string | null;
  readonly canceledAt: string | null;
  /** Null if an integration has created it. */
  readonly creator: { readonly id: string } | null;
  readonly assignee: { readonly id: string } | null;
  readonly labels: { readonly nodes: readonly Named[] };
  readonly comments: { readonly nodes: readonly Comment[] };
  readonly history: { readonly nodes: readonly Change[] };
}

export const ISSUE_FIELDS = `id identifier title description url state { type } completedAt canceledAt
  creator { id } assignee { id } labels(first: 30) { nodes { id name } }
  comments(first: 50) { nodes { id body createdAt user { id name } } }
  history(first: 30) { nodes { id createdAt actorId fromAssigneeId toAssigneeId addedLabelIds removedLabelIds } }`;

/** Author of a message for which no person is responsible. */
export const NOBODY = "";

/** Reason for which an issue is for the agent: its assignment to the gateway's user, or a label. */
export interface LinearTrigger {
  /** ID of the gateway's user. */
  readonly userId: string;
  readonly label: string | undefined;
}

/** A change that has given an issue to the agent. */
interface Assignment extends Change {
  /** Whether the issue was given to the agent in the same way before. */
  readonly isRepeated: boolean;
}

/** Whether work on an issue in this state has ended. Pure. */
export function isClosed({ type }: LinearIssue["state"]): boolean {
  return type === "completed" || type === "canceled" || type === "duplicate";
}

/**
 * Returns the messages of an issue for the agent: the issue with its comments whenever it is given to the agent, and later comments. None if it is
 * not for the agent. Pure.
 *
 * @param since Unix milliseconds. Earlier comments and assignments were handled
 */
export function messagesOf(issue: LinearIssue, trigger: LinearTrigger, hasSession: boolean, since: number): IncomingMessage[] {
  const assignments = assignmentsOf(issue, trigger);
  if (assignments === null) return [];
  // An issue that was created for the agent has none.
  const latest = assignments.at(-1);
  const isRecent = ({ createdAt }: Change | Comment) => Date.parse(createdAt) >= since;
  const closedAt = issue.completedAt ?? issue.canceledAt;
  const isWanted = !isClosed(issue.state) || (latest !== undefined && closedAt !== null && latest.createdAt >= closedAt);
  const comments = issue.comments.nodes.filter(({ user }) => user !== null && user.id !== trigger.userId).toSorted(byTime);
  const assigned = (opening: string, included: readonly Comment[]): IncomingMessage => ({
    id: latest !== undefined && isRecent(latest) ? `assignment:${latest.id}` : `issue:${issue.id}`,
    thread: issue.id,
    // A rule acts for the person whose issue it has found.
    author: latest?.actorId ?? issue.creator?.id ?? NOBODY,
    text: `${opening}${issueText(issue, included)}`,
    starts: true,
    isNoAnswer: true,
    covers: [`issue:${issue.id}`, ...assignments.map(({ id }) => `assignment:${id}`), ...included.map(({ id }) => `comment:${id}`)],
    sessionName: `${issue.identifier}: ${issue.title}`,
  });
  const turnsOf = (written: readonly Comment[]): IncomingMessage[] =>
    written
      .filter(isRecent)
      .map(({ id, body, user }) => ({ id: `comment:${id}`, thread: issue.id, author: user?.id ?? NOBODY, text: body, starts: false }));
  if (!hasSession) return isWanted ? [assigned("", comments)] : [];
  if (!isWanted || latest === undefined || !latest.isRepeated || !isRecent(latest)) return turnsOf(comments);
  const earlier = comments.filter(({ createdAt }) => createdAt <= latest.createdAt);
  return [assigned("This issue was given to you again. It now reads:\n\n", earlier), ...turnsOf(comments.slice(earlier.length))];
}

function issueText({ identifier, title, description, url }: LinearIssue, comments: readonly Comment[]): string {
  const quotes = comments.map(({ user, body }) => `${user?.name}: ${body}`);
  const parts = [`${identifier}: ${title}`, description ?? "", ...(quotes.length === 0 ? [] : ["Comments:", ...quotes]), url];
  return parts.filter((part) => part !== "").join("\n\n");
}

/** Returns the changes that have given an issue to the agent in a way that still holds, oldest first; null if it is not for the agent. */
function assignmentsOf({ assignee, labels, history }: LinearIssue, { userId, label }: LinearTrigger): Assignment[] | null {
  const isAssigned = assignee?.id === userId;
  const labelId = labels.nodes.find(({ name }) => name.toLowerCase() === label?.toLowerCase())?.id;
  if (!isAssigned && labelId === undefined) return null;
  const found: Assignment[] = [];
  let [wasAssigned, wasLabelled] = [false, false];
  for (const change of history.nodes.toSorted(byTime)) {
    const assigns = isAssigned && change.toAssigneeId === userId;
    const addsLabel = change.addedLabelIds?.some((id) => id === labelId) ?? false;
    if (assigns || addsLabel) found.push({ ...change, isRepeated: (assigns && wasAssigned) || (addsLabel && wasLabelled) });
    wasAssigned ||= assigns || change.fromAssigneeId === userId;
    wasLabelled ||= addsLabel || (change.removedLabelIds?.some((id) => id === labelId) ?? false);
  }
  return found;
}

function byTime(one: Change | Comment, other: Change | Comment): number {
  return Date.parse(one.createdAt) - Date.parse(other.createdAt);
}
