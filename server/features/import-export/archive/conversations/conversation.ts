import type { DiffBlock, ToolKind } from "../../../../../generated/gateway/types.ts";
import { LAST_TIME, type LogProduct } from "../session-source.ts";

/** A conversation of another product. Times are in Unix milliseconds; null if the product gives none. */
export interface Conversation {
  readonly product: "chatgpt" | "claude" | LogProduct;
  /** ID at the product; null if it has none. */
  readonly id: string | null;
  readonly title: string;
  readonly createdAt: number | null;
  readonly updatedAt: number | null;
  readonly isArchived: boolean;
  /** The messages that the product shows, oldest first. */
  readonly messages: readonly Message[];
}

export interface Message {
  readonly side: "user" | "agent";
  /** Content in its order. A user's message has only texts and files. */
  readonly parts: readonly Part[];
  readonly time: number | null;
  /** Files of the workspace that the message changes, with their new texts. */
  readonly documents?: readonly DocumentVersion[];
  /** Whether the user interrupted the agent here. */
  readonly isStopped?: boolean;
}

/** Text of a document, with a path that is safe to write to. */
export type DocumentVersion = readonly [path: string, text: string];

export type Part = TextPart | ToolPart | FilePart;

export interface TextPart {
  readonly type: "text" | "reasoning";
  readonly text: string;
}

/** A tool call with its result. */
export interface ToolPart {
  readonly type: "tool";
  readonly name: string;
  readonly input: unknown;
  readonly title?: string | undefined;
  readonly kind?: ToolKind | undefined;
  /** Files that the call works on. */
  readonly paths?: readonly string[];
  /** Set when the reader reaches it. A call without one is shown as interrupted. */
  result?: ToolOutcome;
  /** Work of the sub-agent that the call has started. */
  steps?: readonly Part[];
}

export interface ToolOutcome {
  /** Output of the tool, or its error. */
  readonly text: string;
  readonly isError?: boolean;
  readonly diffs?: readonly Diff[];
  readonly files?: readonly FilePart[];
  readonly time?: number | null;
}

export type Diff = Omit<DiffBlock, "type">;

/** An attachment or an image. If its content is missing, only its name is shown. */
export interface FilePart {
  readonly type: "file";
  readonly name: string;
  readonly mimeType?: string | undefined;
  readonly bytes?: Buffer | undefined;
  /** ID with which the name of its entry in the archive begins. */
  readonly id?: string;
}

/** Counts parts of a conversation that are not imported. */
export type OmitParts = (reason: string, count?: number) => void;

/** Reasons that several products have. */
export const OMITTED = {
  branches: "messages of other branches",
  edits: "edits that cannot be applied to their document",
  sources: "citations and widgets without a source",
  files: "files that the export does not contain",
  hidden: "hidden messages",
  shortened: "parts of texts that are too long for an event",
} as const;

/** Returns the reason for omitting a part that the reader does not know. */
export function unknownType(type: unknown): string {
  return `parts of the unknown type "${textIn(type)}"`;
}

export function isBlank(part: Part): boolean {
  return "text" in part && part.text.trim() === "";
}

/** Lists the files of messages and of their tool calls. */
export function filesOf(messages: readonly Message[]): FilePart[] {
  return messages.flatMap(({ parts }) => parts.flatMap(filesOfPart));
}

function filesOfPart(part: Part): FilePart[] {
  if (part.type === "tool") return [...(part.steps ?? []).flatMap(filesOfPart), ...(part.result?.files ?? [])];
  return part.type === "file" ? [part] : [];
}

/** Joins the texts of a message, without its reasoning. */
export function joinedText(parts: readonly Part[]): string {
  return parts.flatMap((part) => (part.type === "text" && part.text !== "" ? [part.text] : [])).join("\n\n");
}

/** Times before this one, read as milliseconds, are seconds. It lies in 1973 or in 5138. */
const FIRST_MILLISECONDS = 1e11;

/** Reads a time given in seconds, in milliseconds or in ISO 8601. Without a zone, it is UTC. */
export function parseTime(value: unknown): number | null {
  const number = typeof value === "string" && /^\d+(\.\d+)?$/.test(value) ? Number(value) : value;
  let time = Number.NaN;
  if (typeof number === "number") time = Math.round(number < FIRST_MILLISECONDS ? number * 1000 : number);
  else if (typeof value === "string" && /^\d{4}-\d\d-\d\d/.test(value))
    time = Date.parse(/:\d\d(\.\d+)?$/.test(value) && !/[+-]\d\d:\d\d$/.test(value) ? `${value}Z` : value);
  return time > 0 && time <= LAST_TIME ? time : null;
}

/** Returns the nodes from the root of a tree to a leaf. Ends at a cycle. */
export function branchTo<Node>(leaf: Node, parentOf: (node: Node) => Node | undefined): Node[] {
  const branch = new Set<Node>();
  for (let node: Node | undefined = leaf; node !== undefined && !branch.has(node); node = parentOf(node)) branch.add(node);
  return [...branch].reverse();
}

/** Joins the values that are texts. */
export function paragraphs(values: readonly unknown[]): string {
  return values.map(textIn).filter(Boolean).join("\n\n");
}

export type Json = Record<string, unknown>;

export function textIn(value: unknown): string {
  return typeof value === "string" ? value : "";
}

export function listIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Inserts messages by their time. The others keep their order. */
export function mergedByTime(messages: readonly Message[], added: readonly Message[]): Message[] {
  let latest = 0;
  const timed = messages.map((message) => {
    latest = Math.max(latest, message.time ?? 0);
    return { message, at: latest };
  });
  const all = [...timed, ...added.map((message) => ({ message, at: message.time ?? latest }))];
  return all.sort((one, other) => one.at - other.at).map(({ message }) => message);
}
