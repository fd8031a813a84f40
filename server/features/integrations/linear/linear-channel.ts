import { hash } from "node:crypto";
import { withoutMiddle } from "../../../../packages/strings/without-middle.ts";
import { markdownWithoutMentions } from "../../../core/markdown/without-mentions.ts";
import type { IntegrationSettings } from "../../../core/modules/integration.ts";
import { fenced } from "../../../core/util/escaping.ts";
import { type Channel, type Person, type PostContext, RejectedError, type ThreadHistory } from "../conversations/channel.ts";
import type { Post } from "../conversations/post.ts";
import type { Progress } from "../conversations/thread-posts.ts";
import type { LinearApi } from "./linear-api.ts";
import type { LinearFiles } from "./linear-files.ts";
import { isClosed, NOBODY } from "./linear-issue.ts";
import { isPublicIssue } from "./linear-privacy.ts";

const SHOWN: Readonly<Record<Exclude<Progress, "ready">, string>> = {
  idle: "Idle",
  working: "The agent is working",
  waiting: "The agent waits for an answer",
  paused: "The session is paused",
  done: "The agent has answered",
  failed: "The agent has failed",
};

const BY_RULE = "A rule has given me this issue, and no person has created it. I begin when a member assigns it to me again.";

/** Maximum length of a comment in characters. A longer answer continues in further comments. */
const MAX_COMMENT_LENGTH = 20_000;

/** Comments of issues in Linear. A link to the session shows how the agent gets on, and so does the state of the issue. */
export class LinearChannel implements Channel<string> {
  /** People get no notification of changes of a comment. */
  readonly growth = null;
  readonly render: Channel<string>["render"] = (post, context) => toComments(this.#tenantId, post, context);
  readonly read: Channel["read"];
  readonly #tenantId: string;
  readonly #api: LinearApi;
  readonly #settings: Pick<IntegrationSettings, "workingState" | "doneState">;

  constructor(tenantId: string, api: LinearApi, files: LinearFiles, settings: Pick<IntegrationSettings, "workingState" | "doneState">) {
    this.read = (file) => files.read(file);
    this.#tenantId = tenantId;
    this.#api = api;
    this.#settings = settings;
  }

  /** Linear lets callers choose the ID of a comment, so that none is made twice. */
  async send(issueId: string, key: string, body: string): Promise<string> {
    const input = { id: derivedUuid(key), issueId, body };
    await this.#api.change("mutation ($input: CommentCreateInput!) { commentCreate(input: $input) { success } }", { input });
    return input.id;
  }

  async edit(_issueId: string, id: string, body: string): Promise<void> {
    const mutation = "mutation ($id: String!, $input: CommentUpdateInput!) { commentUpdate(id: $id, input: $input) { success } }";
    await this.#api.change(mutation, { id, input: { body } });
  }

  async find(_issueId: string, key: string): Promise<string | null> {
    try {
      return (await this.#api.ask("query ($id: String!) { comment(id: $id) { id } }", { id: derivedUuid(key) })).comment?.id ?? null;
    } catch (error) {
      if (error instanceof RejectedError) return null;
      throw error;
    }
  }

  isPublic(issueId: string): Promise<boolean> {
    return isPublicIssue(this.#api, issueId);
  }

  async person(id: string): Promise<Person> {
    if (id === NOBODY) return { name: "A rule", email: null };
    const { user } = await this.#api.ask("query ($id: String!) { user(id: $id) { name email active app } }", { id });
    return { name: user.name, email: user.active && !user.app ? user.email : null };
  }

  /** Linear has no private messages, so a person gets the same text only once in an issue. */
  async notify(issueId: string, personId: string, text: string): Promise<void> {
    const key = `${issueId}/${personId}/${text}`;
    const body = await markdownWithoutMentions(this.#tenantId, personId === NOBODY ? `${text}\n\n${BY_RULE}` : text);
    if ((await this.find(issueId, key)) === null) await this.send(issueId, key, body);
  }

  async threadHistory(): Promise<ThreadHistory> {
    // The first message has all comments.
    return { before: "", after: [] };
  }

  async show(issueId: string, progress: Progress, url: string | null): Promise<void> {
    if (url !== null && progress !== "ready") {
      // Linear has one link for each URL of an issue, and changes it.
      const input = { issueId, url, title: "Diminuendo session", subtitle: SHOWN[progress] };
      await this.#api.change("mutation ($input: AttachmentCreateInput!) { attachmentCreate(input: $input) { success } }", { input });
    }
    const { workingState, doneState } = this.#settings;
    const state = progress === "working" ? workingState : progress === "ready" ? doneState : undefined;
    if (state !== undefined) await this.#move(issueId, state);
  }

  /** Moves an issue to a state of its team. Leaves it where it is if it is closed, or if the team has none with this name. */
  async #move(issueId: string, name: string): Promise<void> {
    const query = "query ($id: String!) { issue(id: $id) { state { id type } team { states(first: 100) { nodes { id name } } } } }";
    const { issue } = await this.#api.ask(query, { id: issueId });
    const states: readonly { id: string; name: string }[] = issue.team.states.nodes;
    const stateId = states.find((state) => state.name.toLowerCase() === name.toLowerCase())?.id;
    if (stateId === undefined || stateId === issue.state.id || isClosed(issue.state)) return;
    const mutation = "mutation ($id: String!, $input: IssueUpdateInput!) { issueUpdate(id: $id, input: $input) { success } }";
    await this.#api.change(mutation, { id: issueId, input: { stateId } });
  }
}

/** Returns a UUID of version 4 that depends on a key only. */
function derivedUuid(key: string): string {
  const hex = hash("sha256", key);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}

/** Presents a post as comments in Markdown that mention nobody. */
async function toComments(tenantId: string, post: Post, context: PostContext): Promise<string[]> {
  const comments: string[] = [];
  // Each by itself: code that was divided is not code in the next comment.
  for (const text of commentTexts(post, context)) comments.push(await markdownWithoutMentions(tenantId, text));
  return comments;
}

function commentTexts(post: Post, { author, url }: PostContext): string[] {
  const session = url === null ? "the session in Diminuendo" : `[the session](${url})`;
  switch (post.kind) {
    case "answer":
      return splitComment(post.markdown);
    case "note":
      return [post.text];
    case "prompt": {
      const from = post.writtenBy === "gateway" ? "Diminuendo wrote" : `${author ?? "Somebody"} wrote in Diminuendo`;
      return splitComment(`${from}:\n\n${fenced(post.text)}`);
    }
    case "request": {
      const { title, details, lists = [], choices, isTyped, outcome } = post;
      const labels = choices.filter(({ answer }) => !answer.dismissed).map(({ label }) => `**${escapedMarkdown(label)}**`);
      const isQuestion = choices.every(({ effect }) => effect === "none");
      const hint = isTyped ? "Answer with a comment." : `Answer with a comment: ${labels.join(", ")}.`;
      const open =
        post.hint !== undefined
          ? `Answer with a comment. ${post.hint}`
          : isQuestion && (isTyped || labels.length > 0)
            ? hint
            : `Open ${session} to answer.`;
      const ended = outcome === null ? open : `${escapedMarkdown(outcome.text)}${author === null ? "" : ` (${escapedMarkdown(author)})`}`;
      const listed = lists.map((lines) => lines.map(escapedMarkdown).join("\n"));
      return [
        [escapedMarkdown(title), ...(details === "" ? [] : [fenced(withoutMiddle(details, MAX_COMMENT_LENGTH))]), ...listed, ended].join(
          "\n\n",
        ),
      ];
    }
  }
}

/** Escapes a text for Markdown. */
function escapedMarkdown(text: string): string {
  return text.replace(/[\\`*_{}[\]<>#|~]/g, "\\$&");
}

function splitComment(text: string): string[] {
  const parts: string[] = [];
  let rest = text;
  while (rest.length > MAX_COMMENT_LENGTH) {
    const line = rest.lastIndexOf("\n\n", MAX_COMMENT_LENGTH);
    const end = line > MAX_COMMENT_LENGTH / 2 ? line : MAX_COMMENT_LENGTH;
    parts.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return [...parts, rest];
}
