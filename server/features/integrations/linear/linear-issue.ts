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

/** An issue as `ISSUE_FIELDS` has it. */
export interface LinearIssue {
  readonly id: string;
  readonly identifier: string;
  readonly title: string;
  readonly description: string | null;
  readonly url: string;
  readonly creator: { readonly id: string } | null;
  readonly assignee: { readonly id: string } | null;
  readonly labels: { readonly nodes: readonly Named[] };
  readonly comments: { readonly nodes: readonly Comment[] };
  readonly history: {
    readonly nodes: readonly {
      readonly createdAt: string;
      readonly actorId: string | null;
      readonly toAssigneeId: string | null;
      readonly addedLabelIds: readonly string[] | null;
    }[];
  };
}

export const ISSUE_FIELDS = `id identifier title description url creator { id } assignee { id } labels(first: 30) { nodes { id name } }
  comments(first: 50) { nodes { id body createdAt user { id name } } }
  history(first: 30) { nodes { createdAt actorId toAssigneeId addedLabelIds } }`;

/** Reason for which an issue is for the agent: its assignment to the gateway's user, or a label. */
export interface LinearTrigger {
  /** ID of the gateway's user. */
  readonly userId: string;
  readonly label: string | undefined;
}

/**
 * Returns the messages of an issue for the agent: the issue itself with its comments, or the latest comments if it has a session. None if it is
 * not for the agent. Pure.
 *
 * @param since Unix milliseconds. Earlier comments were handled
 */
export function messagesOf(issue: LinearIssue, trigger: LinearTrigger, hasSession: boolean, since: number): IncomingMessage[] {
  const author = triggeredBy(issue, trigger);
  if (author === null) return [];
  const thread = issue.id;
  const comments = issue.comments.nodes
    .filter(({ user }) => user !== null && user.id !== trigger.userId)
    .toSorted((one, other) => (one.createdAt < other.createdAt ? -1 : 1));
  if (hasSession) {
    return comments
      .filter(({ createdAt }) => Date.parse(createdAt) >= since)
      .map(({ id, body, user }) => ({ id: `comment:${id}`, thread, author: user?.id ?? "", text: body, starts: false }));
  }
  const { identifier, title, description, url } = issue;
  const said = comments.map(({ user, body }) => `${user?.name}: ${body}`);
  const parts = [`${identifier}: ${title}`, description ?? "", ...(said.length === 0 ? [] : ["Comments:", ...said]), url];
  return [
    {
      id: `issue:${issue.id}`,
      thread,
      author,
      text: parts.filter((part) => part !== "").join("\n\n"),
      starts: true,
      covers: comments.map(({ id }) => `comment:${id}`),
      sessionName: `${identifier}: ${title}`,
    },
  ];
}

/** Returns the ID of the person who gave an issue to the agent; null if it is not for the agent. */
function triggeredBy({ assignee, labels, history, creator }: LinearIssue, { userId, label }: LinearTrigger): string | null {
  const isAssigned = assignee?.id === userId;
  const labelId = labels.nodes.find(({ name }) => label !== undefined && name.toLowerCase() === label.toLowerCase())?.id;
  if (!isAssigned && labelId === undefined) return null;
  const step = history.nodes
    .toSorted((one, other) => (one.createdAt > other.createdAt ? -1 : 1))
    .find(({ toAssigneeId, addedLabelIds }) => (isAssigned ? toAssigneeId === userId : addedLabelIds?.some((added) => added === labelId)));
  // An issue that was created for the agent has no such step.
  return step === undefined ? (creator?.id ?? null) : step.actorId;
}
