import { randomUUID } from "node:crypto";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { GraphQLError, graphqlSync } from "graphql";
import { expect, onTestFinished } from "vitest";
import { Changes } from "../../conversations/testing/changes.ts";
import type { LinearIssue } from "../linear-issue.ts";
import { LINEAR_SCHEMA } from "./linear-schema.ts";

interface MockComment {
  id: string;
  body: string;
  createdAt: string;
  user: { id: string; name: string } | null;
}

interface MockIssue {
  id: string;
  identifier: string;
  title: string;
  description: string | null;
  url: string;
  creator: { id: string } | null;
  assignee: { id: string } | null;
  labels: { nodes: { id: string; name: string }[] };
  comments: { nodes: MockComment[] };
  /** Newest first. */
  history: { nodes: LinearIssue["history"]["nodes"][number][] };
  state: { id: string; type: string };
  team: { private: boolean; visibility: "public" | "restricted" | "private" };
  completedAt: string | null;
  canceledAt: string | null;
  attachments: { url: string; title: string; subtitle: string }[];
}

interface Arguments {
  id: string;
  filter: unknown;
  input: Record<"id" | "issueId" | "stateId" | "body" | "url" | "title" | "subtitle", string>;
}

/** Response of the mock to one request, in place of the usual one. */
export interface MockRefusal {
  /** Field that the request must have. By default any request gets the response. */
  field?: string;
  status: number;
  headers?: Record<string, string>;
  body: unknown;
}

export const BOT = "bot";
export const KEY = "lin_api_1";
const UUID_V4 = /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/;
const STATES = Object.entries({
  Todo: "unstarted",
  "In Progress": "started",
  "In Review": "started",
  Done: "completed",
  Canceled: "canceled",
  Duplicate: "duplicate",
}).map(([name, type]) => ({ id: name.toLowerCase().replace(" ", "-"), name, type }));

/** Linear's GraphQL API on loopback, as far as the gateway uses it. */
export class MockLinear {
  readonly issues: MockIssue[] = [];
  readonly changes = new Changes();
  /** Responses to the next requests. */
  readonly refusals: MockRefusal[] = [];
  /** Number of requests. */
  requests = 0;
  readonly #people = new Map<string, { name: string; email: string; active: boolean; app: boolean }>();
  readonly #images = new Map<string, Buffer>();
  readonly #violations: string[] = [];
  readonly #server: Server;
  /** Time of the latest change, in Unix milliseconds. */
  #time = 0;

  private constructor() {
    this.#server = createServer((request, response) => void this.#answer(request, response));
  }

  static async start(): Promise<MockLinear> {
    const mock = new MockLinear();
    await new Promise<void>((resolve) => mock.#server.listen(0, "127.0.0.1", resolve));
    onTestFinished(async () => {
      mock.#server.closeAllConnections();
      await new Promise((resolve) => mock.#server.close(resolve));
      expect(mock.#violations).toEqual([]);
    });
    return mock;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/graphql`;
  }

  addPerson(id: string, email: string): void {
    this.#people.set(id, { name: id, email, active: true, app: false });
  }

  /** Somebody uploads a PNG image. Returns its URL, which needs the key. */
  upload(image: Buffer): string {
    const path = `/uploads/org-1/${randomUUID()}`;
    this.#images.set(path, image);
    return new URL(path, this.url).href;
  }

  /** Somebody creates an issue. */
  create(creator: string, title: string, fields: Partial<MockIssue> = {}): MockIssue {
    const number = this.issues.length + 1;
    const issue: MockIssue = {
      id: randomUUID(),
      identifier: `ENG-${number}`,
      title,
      description: null,
      url: `https://linear.app/acme/issue/ENG-${number}`,
      creator: { id: creator },
      assignee: null,
      labels: { nodes: [] },
      comments: { nodes: [] },
      history: { nodes: [] },
      state: { id: "todo", type: "unstarted" },
      team: { private: false, visibility: "public" },
      completedAt: null,
      canceledAt: null,
      attachments: [],
      ...fields,
    };
    this.issues.push(issue);
    return issue;
  }

  /** Somebody assigns an issue, by default to the gateway's user. @param actorId null for a rule */
  assign(actorId: string | null, issue: MockIssue, toAssigneeId: string | null = BOT): void {
    this.#record(issue, { actorId, fromAssigneeId: issue.assignee?.id ?? null, toAssigneeId });
    issue.assignee = toAssigneeId === null ? null : { id: toAssigneeId };
  }

  /** Somebody adds a label to an issue, or removes it if it is there. */
  toggleLabel(actorId: string | null, issue: MockIssue, name: string): void {
    const others = issue.labels.nodes.filter(({ id }) => id !== name);
    const isAdded = others.length === issue.labels.nodes.length;
    this.#record(issue, { actorId, [isAdded ? "addedLabelIds" : "removedLabelIds"]: [name] });
    issue.labels.nodes = isAdded ? [...others, { id: name, name }] : others;
  }

  move(issue: MockIssue, stateId: string | undefined): void {
    issue.state = STATES.find(({ id }) => id === stateId) ?? issue.state;
    issue.completedAt = issue.state.type === "completed" ? this.#instant() : null;
    issue.canceledAt = ["canceled", "duplicate"].includes(issue.state.type) ? this.#instant() : null;
  }

  comment(userId: string, issue: MockIssue, body: string): MockComment {
    const comment = { id: randomUUID(), body, createdAt: this.#instant(), user: { id: userId, name: userId } };
    issue.comments.nodes.push(comment);
    return comment;
  }

  /** Texts of the gateway's comments. */
  answersIn(issue: MockIssue): string[] {
    return issue.comments.nodes.filter(({ user }) => user?.id === BOT).map(({ body }) => body);
  }

  #record(issue: MockIssue, change: Partial<MockIssue["history"]["nodes"][number]>): void {
    const unchanged = { actorId: null, fromAssigneeId: null, toAssigneeId: null, addedLabelIds: null, removedLabelIds: null };
    issue.history.nodes.unshift({ id: randomUUID(), createdAt: this.#instant(), ...unchanged, ...change });
  }

  /** No two changes have the same time. */
  #instant(): string {
    this.#time = Math.max(Date.now(), this.#time + 1);
    return new Date(this.#time).toISOString();
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.method === "GET") {
      const image = this.#images.get(request.url ?? "");
      if (request.headers.authorization !== KEY) response.writeHead(401).end();
      else response.writeHead(image === undefined ? 404 : 200, { "content-type": "image/png" }).end(image);
      return;
    }
    const { status, headers, body } = this.#result(request, await text(request));
    response.writeHead(status, { "content-type": "application/json", ...headers }).end(JSON.stringify(body));
    this.changes.happened();
  }

  #result({ headers }: IncomingMessage, json: string): MockRefusal {
    this.requests++;
    if (headers.authorization !== KEY) return errorOf("authentication error", "AUTHENTICATION_ERROR");
    if (headers["content-type"] !== "application/json") return errorOf("graphql error", "BAD_REQUEST");
    const { query, variables } = JSON.parse(json) as { query: string; variables: Record<string, unknown> };
    const refusal = query.includes(this.refusals[0]?.field ?? "") ? this.refusals.shift() : undefined;
    if (refusal !== undefined) return refusal;
    const body = graphqlSync({ schema: LINEAR_SCHEMA, source: query, variableValues: variables, rootValue: this.#resolvers() });
    // Errors of a valid request have status 200.
    if ("data" in body) return { status: 200, body };
    this.#violations.push(String(body.errors));
    return errorOf("graphql error", "GRAPHQL_VALIDATION_FAILED");
  }

  #resolvers(): Record<string, (given: Arguments) => unknown> {
    const comments = this.issues.flatMap((issue) => issue.comments.nodes);
    const issueOf = (id: string) => this.issues.find((one) => one.id === id) ?? invalid("Entity not found: Issue");
    const commentOf = (id: string) => comments.find((one) => one.id === id) ?? invalid("Entity not found: Comment");
    const page = (nodes: unknown[]) => ({ nodes, pageInfo: { hasNextPage: false, endCursor: null } });
    const matching = (filter: unknown) => this.issues.filter((one) => this.#matches(one, JSON.stringify(filter)));
    return {
      viewer: () => ({ id: BOT, name: "Agent", organization: { id: "org-1", name: "Acme" } }),
      user: ({ id }) => this.#people.get(id) ?? invalid("Entity not found: User"),
      issue: ({ id }) => ({ ...issueOf(id), team: { ...issueOf(id).team, states: { nodes: STATES } } }),
      issues: ({ filter }) => page(matching(filter)),
      comment: ({ id }) => commentOf(id),
      comments: ({ filter }) => page(matching(filter).flatMap((issue) => issue.comments.nodes.map((one) => ({ ...one, issue })))),
      commentCreate: ({ input: { id, issueId, body } }) => {
        if (!UUID_V4.test(id) || comments.some((one) => one.id === id)) invalid("id must be a new UUID");
        issueOf(issueId).comments.nodes.push({ id, body, createdAt: this.#instant(), user: { id: BOT, name: "Agent" } });
        return { success: true };
      },
      commentUpdate: ({ id, input }) => {
        if (commentOf(id).user?.id !== BOT) invalid("The comment is that of another user");
        commentOf(id).body = input.body;
        return { success: true };
      },
      attachmentCreate: ({ input: { issueId, url, title, subtitle } }) => {
        const issue = issueOf(issueId);
        issue.attachments = [...issue.attachments.filter((one) => one.url !== url), { url, title, subtitle }];
        return { success: true };
      },
      issueUpdate: ({ id, input: { stateId } }) => {
        if (!STATES.some((state) => state.id === stateId)) invalid("Entity not found: WorkflowState");
        this.move(issueOf(id), stateId);
        return { success: true };
      },
    };
  }

  #matches({ assignee, labels }: MockIssue, filter: string): boolean {
    return assignee?.id === BOT || labels.nodes.some(({ name }) => filter.includes(JSON.stringify(name)));
  }
}

function errorOf(type: string, code: string): MockRefusal {
  return { status: 400, body: { errors: [{ message: type, extensions: { type, code } }] } };
}

function invalid(message: string): never {
  throw new GraphQLError(message, { extensions: { type: "invalid input", code: "INPUT_ERROR" } });
}
