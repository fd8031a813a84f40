import { type Fields, isRecord } from "../../../../core/util/objects.ts";
import { branchTo, type Message, OMITTED, type OmitParts, textIn } from "../conversations/conversation.ts";
import type { Checkout } from "../session-source.ts";
import type { AgentLog, LogHeader, LogReader } from "./agent-log.ts";
import { ClaudeCodeMessages } from "./claude-code-messages.ts";

/**
 * A prompt with all lines that descend from it before the next one. Branches are chosen among these and not among lines, because parallel
 * tool calls and hooks also branch.
 */
interface Exchange {
  readonly parent: Exchange | undefined;
  readonly thread: Thread;
  readonly messages: Message[];
}

/** The conversation of the agent, or of a sub-agent. */
interface Thread {
  id: string;
  newest?: Exchange;
  messageCount: number;
}

/** Returns null unless a line is a message of Claude Code. */
export function claudeCodeHeader({ sessionId, uuid, message, isSidechain, agentId, cwd }: Fields, fileName: string): LogHeader | null {
  if (typeof sessionId !== "string" || typeof uuid !== "string" || !isRecord(message)) return null;
  const isSubagent = isSidechain === true && (typeof agentId === "string" || fileName.startsWith("agent-"));
  const id = isSubagent ? textIn(agentId) || uuid : sessionId;
  return { product: "claude-code", id, parentId: isSubagent ? sessionId : null, folder: textIn(cwd) };
}

/** Reads a log of Claude Code: a tree of lines, of which the branch of the last message is the conversation. */
export class ClaudeCodeReader implements LogReader {
  readonly #checkout: Checkout;
  readonly #messages: ClaudeCodeMessages;
  readonly #summaries: ReadonlyMap<string, string>;
  readonly #omit: OmitParts;
  /** Exchanges by the IDs of their lines. */
  readonly #exchanges = new Map<unknown, Exchange>();
  readonly #main: Thread = { id: "", messageCount: 0 };
  readonly #sidechains: Thread[] = [];
  readonly #titles = { custom: "", generated: "", summary: "" };
  /** Whether any line names its parent. Otherwise a prompt without one is not a rewind to the start. */
  #hasLinks = false;

  /**
   * @param summaries titles by the ID of a line. Older versions write them to the log of a later session.
   * @param folder folder to which paths are relative; by default the first one that the log names
   */
  constructor(omit: OmitParts, summaries: ReadonlyMap<string, string>, folder = "") {
    this.#omit = omit;
    this.#summaries = summaries;
    this.#checkout = { folder, branch: "", remote: "" };
    this.#messages = new ClaudeCodeMessages(this.#checkout, omit);
  }

  add(line: Fields): void {
    const { uuid } = line;
    this.#readTitle(line);
    // A resumed or compacted session repeats lines.
    if (typeof uuid !== "string" || this.#exchanges.has(uuid)) return;
    this.#checkout.folder ||= textIn(line["cwd"]);
    const message = this.#messages.read(line);
    const exchange = this.#exchangeOf(line, message?.side === "user");
    this.#exchanges.set(uuid, exchange);
    if (message === null) return;
    const { thread } = exchange;
    exchange.messages.push(message);
    thread.newest = exchange;
    thread.messageCount++;
    if (thread !== this.#main) return;
    // Lines that were copied from another session can have its ID.
    thread.id = textIn(line["sessionId"]) || thread.id;
    this.#checkout.branch = textIn(line["gitBranch"]) || this.#checkout.branch;
  }

  finish(): AgentLog {
    const [first = this.#main, ...others] = [this.#main, ...this.#sidechains].filter(({ messageCount }) => messageCount > 0);
    return { ...this.#logOf(first), delegations: this.#messages.delegations, sidechains: others.map((thread) => this.#logOf(thread)) };
  }

  #readTitle({ type, uuid, customTitle, aiTitle, summary, leafUuid }: Fields): void {
    const titles = this.#titles;
    if (type === "custom-title") titles.custom = textIn(customTitle);
    else if (type === "ai-title") titles.generated = textIn(aiTitle);
    else if (type === "summary" && this.#exchanges.has(leafUuid)) titles.summary = textIn(summary);
    else titles.summary = this.#summaries.get(textIn(uuid)) ?? titles.summary;
  }

  #exchangeOf(line: Fields, isPrompt: boolean): Exchange {
    const named = this.#exchanges.get(line["parentUuid"] ?? line["logicalParentUuid"]);
    this.#hasLinks ||= named !== undefined;
    const isRoot = isPrompt && line["parentUuid"] === null;
    const thread = line["isSidechain"] === true ? this.#sidechainOf(named, isRoot, textIn(line["agentId"])) : this.#main;
    // A line whose parent is missing continues the conversation, so that one damaged line does not cut off all earlier ones.
    const parent = named?.thread === thread || (isRoot && this.#hasLinks) ? named : thread.newest;
    return isPrompt || parent === undefined ? { parent, thread, messages: [] } : parent;
  }

  #sidechainOf(parent: Exchange | undefined, isRoot: boolean, id: string): Thread {
    const known = isRoot ? undefined : (parent?.thread ?? this.#sidechains.at(-1));
    if (known !== undefined && known !== this.#main) return known;
    const thread = { id, messageCount: 0 };
    this.#sidechains.push(thread);
    return thread;
  }

  #logOf({ id, newest, messageCount }: Thread): AgentLog {
    const { custom, generated, summary } = this.#titles;
    const messages = newest === undefined ? [] : branchTo(newest, ({ parent }) => parent).flatMap((exchange) => exchange.messages);
    this.#omit(OMITTED.branches, messageCount - messages.length);
    return { id, title: custom || generated || summary, checkout: this.#checkout, messages, delegations: new Map(), sidechains: [] };
  }
}
