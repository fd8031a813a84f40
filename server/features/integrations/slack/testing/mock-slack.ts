import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { Changes } from "../../conversations/testing/changes.ts";
import { mentionsIn, messageError } from "./message-rules.ts";

/** A message in a channel of the mock. */
export interface MockMessage {
  channel: string;
  ts: string;
  thread_ts?: string;
  user?: string;
  text: string;
  blocks?: { type: string; [field: string]: unknown }[];
  metadata?: unknown;
  bot_id?: string;
  subtype?: string;
  attachments?: object[];
  files?: object[];
  /** Number of times that it was edited. */
  edits: number;
}

/** Answer of the mock to one call, in place of the usual one. */
export interface MockFailure {
  status?: number;
  headers?: Record<string, string>;
  body?: unknown;
  /** Time before the answer, in ms. */
  afterMs?: number;
  /** Does what the call asks for, and then fails. */
  isDone?: boolean;
}

/** Number of messages in a page of a thread. Slack may return fewer than were asked for. */
const PAGE = 15;

const PUBLIC_CHANNEL = {
  ...{ is_channel: true, is_group: false, is_im: false, is_mpim: false, is_private: false },
  ...{ is_shared: false, is_ext_shared: false, is_org_shared: false, is_pending_ext_shared: false },
};

export const BOT = "UBOT";
export const TEAM = "T1";

/** Slack's Web API and Socket Mode on loopback, with one workspace. */
export class MockSlack {
  readonly messages: MockMessage[] = [];
  /** Messages that only one person sees. */
  readonly notices: { channel: string; user: string; text: string }[] = [];
  /** Names of the methods that were called, in their order. */
  readonly calls: string[] = [];
  readonly changes = new Changes();
  /** IDs of the envelopes that the gateway has acknowledged. */
  readonly acknowledged: string[] = [];
  /** Errors with which calls were rejected because they break a rule of Slack. */
  readonly rejections: string[] = [];
  /** Texts with which the bot has notified people. */
  readonly mentions: string[] = [];
  /** Files that `files.info` knows, by ID. */
  readonly files = new Map<string, object>();
  /** Fields of `conversations.info` by which channels differ from a public one, by ID. */
  readonly channels = new Map<string, Record<string, boolean>>();
  /** Further fields of `auth.test`. */
  installation: Record<string, unknown> = {};
  /** Blocks that are rejected although they follow the documented rules. */
  rejectedBlocks: RegExp | null = null;
  readonly #server: Server;
  readonly #sockets = new WebSocketServer({ noServer: true });
  readonly #failures = new Map<string, MockFailure[]>();
  readonly #people = new Map<string, Record<string, unknown>>();
  #time = 1_700_000_000;
  #envelopes = 0;
  #origin = "";

  private constructor() {
    this.#server = createServer((request, response) => void this.#answer(request, response));
    this.#server.on("upgrade", (request, socket, head) => {
      this.#sockets.handleUpgrade(request, socket, head, (client) => {
        client.on("message", (data) => {
          this.acknowledged.push(String((JSON.parse(String(data)) as { envelope_id: string }).envelope_id));
          this.changes.happened();
        });
        client.send(JSON.stringify({ type: "hello" }));
        this.changes.happened();
      });
    });
  }

  static async start(): Promise<MockSlack> {
    const mock = new MockSlack();
    await new Promise<void>((resolve) => mock.#server.listen(0, "127.0.0.1", resolve));
    mock.#origin = `127.0.0.1:${(mock.#server.address() as AddressInfo).port}`;
    onTestFinished(async () => {
      for (const client of mock.#sockets.clients) client.terminate();
      mock.#server.closeAllConnections();
      await new Promise((resolve) => mock.#server.close(resolve));
    });
    return mock;
  }

  get url(): string {
    return `http://${this.#origin}/api`;
  }

  /** Adds somebody to the workspace. */
  addPerson(id: string, email: string, fields: Record<string, unknown> = {}): void {
    this.#people.set(id, { id, team_id: TEAM, is_email_confirmed: true, profile: { email, real_name: id }, ...fields });
  }

  /** Answers the next calls of a method in another way. */
  fail(method: string, ...failures: MockFailure[]): void {
    this.#failures.set(method, [...(this.#failures.get(method) ?? []), ...failures]);
  }

  /** Somebody writes a message. Returns it without sending an event. */
  write(user: string, channel: string, text: string, threadTs?: string): MockMessage {
    const message = { channel, ts: this.#nextTs(), user, text, edits: 0, ...(threadTs === undefined ? {} : { thread_ts: threadTs }) };
    this.messages.push(message);
    return message;
  }

  /** Sends the event of a message by Socket Mode. Returns the ID of its envelope. */
  async deliver(message: MockMessage, type: "message" | "app_mention" = "message", envelope: object = {}): Promise<string> {
    const { edits: _edits, ...event } = message;
    const { is_mpim: isGroup, is_private: isPrivate } = this.channels.get(message.channel) ?? {};
    const kind = message.channel.startsWith("D") ? "im" : isGroup ? "mpim" : isPrivate ? "group" : "channel";
    const authorizations = [{ enterprise_id: null, team_id: TEAM, user_id: BOT, is_bot: true, is_enterprise_install: false }];
    const channelType = type === "message" ? { channel_type: kind } : {};
    return this.send("events_api", { team_id: TEAM, authorizations, ...envelope, event: { type, ...event, ...channelType } });
  }

  /** Somebody writes a message, and Slack reports it. */
  async say(user: string, channel: string, text: string, threadTs?: string): Promise<MockMessage> {
    const message = this.write(user, channel, text, threadTs);
    await this.deliver(message);
    return message;
  }

  /** Payload of a click on a button with a certain text. */
  click(user: string, message: MockMessage, label: string): Record<string, unknown> {
    const button = buttonsOf(message).find(({ text }) => text.text === label);
    const { channel, ts, thread_ts: threadTs } = message;
    return {
      type: "block_actions",
      team: { id: TEAM },
      user: { id: user },
      channel: { id: channel },
      message: { ts, thread_ts: threadTs },
      actions: [button ?? { action_id: "none" }],
    };
  }

  /** Sends an envelope to the newest connection, once there is one. */
  async send(type: string, payload: unknown): Promise<string> {
    const socket = await this.changes.until<WebSocket>(() =>
      [...this.#sockets.clients].findLast((client) => client.readyState === client.OPEN),
    );
    const id = `envelope-${++this.#envelopes}`;
    socket.send(JSON.stringify({ type, envelope_id: id, payload }));
    return id;
  }

  /** Asks the gateway for another connection, and closes the present one. */
  async replaceConnection(): Promise<void> {
    const [socket] = this.#sockets.clients;
    socket?.send(JSON.stringify({ type: "disconnect", reason: "refresh_requested" }));
    await this.changes.until(() => this.#sockets.clients.size > 1);
    socket?.close();
  }

  /** The messages of the bot in a thread. */
  answersIn({ ts, thread_ts: threadTs }: MockMessage): MockMessage[] {
    return this.messages.filter((message) => message.user === BOT && message.thread_ts === (threadTs ?? ts));
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const method = (request.url ?? "").slice("/api/".length);
    if (request.method === "GET") {
      const isAllowed = request.headers.authorization === "Bearer xoxb-1";
      response.writeHead(200, { "content-type": isAllowed ? "text/plain" : "text/html" }).end(isAllowed ? "notes" : "Sign in");
      return;
    }
    const form = new URLSearchParams(await textOf(request));
    this.calls.push(method);
    const error = headerError(method, request);
    if (error !== null) {
      response.end(JSON.stringify({ ok: false, error }));
      return;
    }
    const failure = this.#failures.get(method)?.shift();
    const result = failure === undefined || failure.isDone === true ? this.#call(method, form) : {};
    this.changes.happened();
    if (failure?.afterMs !== undefined) await delay(failure.afterMs);
    response.writeHead(failure?.status ?? 200, { "content-type": "application/json", ...failure?.headers });
    response.end(JSON.stringify(failure === undefined ? { ok: true, ...result } : (failure.body ?? {})));
    this.changes.happened();
  }

  #call(method: string, form: URLSearchParams): Record<string, unknown> {
    const field = (name: string) => form.get(name) ?? "";
    const channel = field("channel");
    const inChannel = this.messages.filter((message) => message.channel === channel);
    if (method.startsWith("chat.")) {
      const error = this.rejectedBlocks?.test(field("blocks")) ? "invalid_blocks" : messageError(method, form);
      if (error !== null) {
        this.rejections.push(error);
        return { ok: false, error };
      }
      this.mentions.push(...mentionsIn(method, form));
    }
    switch (method) {
      case "auth.test":
        return { user_id: BOT, user: "diminuendo", team_id: TEAM, team: "Acme", ...this.installation };
      case "apps.connections.open":
        return { url: `ws://${this.#origin}/socket` };
      case "users.info":
        return this.#people.has(field("user")) ? { user: this.#people.get(field("user")) } : { ok: false, error: "user_not_found" };
      case "files.info":
        return this.files.has(field("file")) ? { file: this.files.get(field("file")) } : { ok: false, error: "file_not_found" };
      case "chat.postMessage": {
        const ts = this.#nextTs();
        const { text, blocks } = contentOf(form);
        const metadata: unknown = JSON.parse(field("metadata"));
        this.messages.push({ channel: field("channel"), ts, thread_ts: field("thread_ts"), user: BOT, text, blocks, metadata, edits: 0 });
        return { channel, ts };
      }
      case "chat.update": {
        const message = inChannel.find(({ ts }) => ts === field("ts"));
        if (message === undefined) return { ok: false, error: "message_not_found" };
        if (message.user !== BOT) return { ok: false, error: "cant_update_message" };
        Object.assign(message, contentOf(form), form.has("blocks") || form.has("text") ? {} : { blocks: message.blocks }, {
          edits: message.edits + 1,
        });
        return { channel, ts: message.ts, text: message.text };
      }
      case "chat.postEphemeral":
        this.notices.push({ channel: field("channel"), user: field("user"), text: field("text") });
        return { message_ts: this.#nextTs() };
      case "conversations.info":
        return { channel: { id: channel, ...PUBLIC_CHANNEL, ...this.channels.get(channel) } };
      case "conversations.replies": {
        const [first, ...replies] = inChannel.filter(({ ts, thread_ts: threadTs }) => ts === field("ts") || threadTs === field("ts"));
        if (first === undefined) return { ok: false, error: "thread_not_found" };
        const end = Number(field("cursor")) + PAGE;
        const next = end < replies.length ? { has_more: true, response_metadata: { next_cursor: String(end) } } : {};
        const hidden = field("include_all_metadata") === "true" ? {} : { metadata: undefined };
        return { messages: [first, ...replies.slice(end - PAGE, end)].map((message) => ({ ...message, ...hidden })), ...next };
      }
      default:
        return { ok: false, error: "unknown_method" };
    }
  }

  #nextTs(): string {
    return `${++this.#time}.000100`;
  }
}

/** Returns the error for the token or the content type of a call; null if Slack accepts them. */
function headerError(method: string, { headers: { authorization = "", "content-type": type } }: IncomingMessage): string | null {
  if (!authorization.startsWith("Bearer ")) return "not_authed";
  if (authorization.includes("wrong")) return "invalid_auth";
  if (authorization.startsWith("Bearer xapp-") !== (method === "apps.connections.open")) return "not_allowed_token_type";
  return type?.startsWith("application/x-www-form-urlencoded") ? null : "invalid_post_type";
}

interface MockButton {
  text: { text: string };
}

/** The buttons of a message. */
export function buttonsOf({ blocks = [] }: MockMessage): MockButton[] {
  return blocks.flatMap(({ type, elements }) => (type === "actions" ? (elements as MockButton[]) : []));
}

/** Whether a message has buttons that answer a request. */
export function isOpenRequest({ blocks = [] }: MockMessage): boolean {
  return JSON.stringify(blocks).includes('"action_id":"choice-');
}

/** All texts that a message shows, with spaces between them. */
export function shownText({ text, blocks = [] }: MockMessage): string {
  if (blocks.length === 0) return text.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&");
  return [...JSON.stringify(blocks).matchAll(/"text":"((?:[^"\\]|\\.)*)"/g)].map(([, text]) => JSON.parse(`"${text}"`) as string).join(" ");
}

function contentOf(form: URLSearchParams): Pick<MockMessage, "text"> & { blocks: NonNullable<MockMessage["blocks"]> } {
  return { text: form.get("text") ?? "", blocks: JSON.parse(form.get("blocks") ?? "[]") };
}

async function textOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString("utf8");
}
