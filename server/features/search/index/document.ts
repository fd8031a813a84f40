import { hash } from "node:crypto";
import type { SearchActivity, SearchType } from "../../../../generated/gateway/types.ts";
import type { Readers } from "../../../core/request/session-access.ts";
import { type Expression, exactly, type Phrase } from "../text/query.ts";
import { linksOf, type Terms, termsOf } from "../text/terms.ts";

/** A searchable text. */
export interface Document {
  /** Clients receive an activity as a message. */
  readonly type: SearchType | SearchActivity;
  /** Path of the resource. */
  readonly subject: string;
  /** Position of a message in its session, or of an entry in the journal; else 0. */
  readonly seq: number;
  /** Unix milliseconds. */
  readonly time: number;
  /** Permission that is required to find the document, or a result of `ownerAudience` or `restrictedAudience`. */
  readonly audience: string;
  readonly agentType: string | null;
  readonly projectId: string | null;
  readonly userId: string | null;
  readonly turnId: string | null;
  readonly role: "user" | "agent" | null;
  /** Name of the resource; empty for a message. */
  readonly title: string;
  /** For a session, the IDs that its agents have for it, one in a line. */
  readonly text: string;
}

/** A row of the table `documents`. */
export interface StoredDocument extends Document {
  readonly id: number;
}

/** Conditions on documents beside their words. */
export interface DocumentFilter {
  /** Audiences that the caller belongs to; at least one. */
  readonly audiences: readonly string[];
  /** Paths of resources that are left out, whatever their documents say. */
  readonly hidden?: readonly string[];
  readonly type?: SearchType | undefined;
  readonly activity?: SearchActivity | undefined;
  readonly sessionId?: string | undefined;
  readonly agentType?: string | undefined;
  readonly projectId?: string | undefined;
  readonly userId?: string | undefined;
  /** Unix milliseconds. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
}

/** Fields that most documents lack. */
export const BLANK = { seq: 0, agentType: null, projectId: null, userId: null, turnId: null, role: null, title: "", text: "" } as const;

export const SESSIONS = "sessions/";

/** The fields of a document. */
export const COLUMNS = [
  "type",
  "subject",
  "seq",
  "time",
  "audience",
  "agentType",
  "projectId",
  "userId",
  "turnId",
  "role",
  "title",
  "text",
] as const;

/** Returns the fields of a document in the order of `COLUMNS`. */
export function columnValues(document: Document): (string | number | null)[] {
  return COLUMNS.map((column) => document[column]);
}

/** Returns the text whose words find a document. An ID matches only as a whole, because its parts would match by chance. */
export function searchedText({ type, text }: Pick<Document, "type" | "text">): string {
  return type === "session" ? "" : text;
}

/** Returns the term for the ID that an agent has for a session. */
export function agentIdTag(id: string): string {
  return tag("agentId", id.trim().toLowerCase());
}

/** Returns the terms of a document. `names` are those of its name; null if it has none. */
export function termsOfDocument({ type, title, text }: Pick<Document, "type" | "title" | "text">): Terms & { names: string[] | null } {
  const { all, vocabulary } = termsOf(`${title} ${searchedText({ type, text })}`);
  const links = type === "file_change" ? text.split("\n").flatMap((path) => linksOf(termsOf(path).all)) : [];
  return { all: all.concat(links), vocabulary, names: title !== "" && type !== "entry" ? termsOf(title).all : null };
}

/** Returns the audience of a file that only its owner may read. */
export function ownerAudience(userId: string): string {
  return `file:read ${userId}`;
}

/** Returns the audience of the private sessions that a user can see. */
export function readerAudience(userId: string): string {
  return `session:read ${userId}`;
}

/** Returns the audience of a document that belongs to several. */
export function restrictedAudience(audiences: readonly string[]): string {
  return JSON.stringify(audiences.toSorted());
}

/** Returns the audience of the documents about a session. */
export function sessionAudience(readers: Readers): string {
  return readers === null ? "session:read" : restrictedAudience(readers.map(readerAudience));
}

/** Returns the type of a document as clients know it, and its activity. */
export function kindOf({ type }: Pick<Document, "type">): { type: SearchType; activity: SearchActivity | null } {
  return type === "tool_call" || type === "file_change" ? { type: "message", activity: type } : { type, activity: null };
}

/** Returns the session of a document; null unless it is a session or a message. */
export function sessionOf({ type, subject }: Pick<Document, "type" | "subject">): string | null {
  return type === "session" || kindOf({ type }).type === "message" ? subject.slice(SESSIONS.length) : null;
}

/** Returns the terms by which filters find a document. With them, a search skips other matches without reading their rows. */
export function tagsOf(document: Document): string[] {
  const { audience, type, text } = document;
  const audiences = audience.startsWith("[") ? (JSON.parse(audience) as string[]) : [audience];
  return [
    ...audiences.map((one) => tag("audience", one)),
    ...(type === "session" && text !== "" ? text.split("\n").map(agentIdTag) : []),
    ...fieldTags({ ...document, ...kindOf(document), sessionId: sessionOf(document) }),
  ];
}

/** Returns the expression for all conditions of a filter except the time. */
export function filterExpression(filter: DocumentFilter): Expression {
  return [...fieldTags(filter).map((term) => [exactly(term)]), filter.audiences.map((audience) => exactly(tag("audience", audience)))];
}

/** Returns the expression for the documents about changes of a path. */
export function changeExpression(path: Phrase): Expression {
  const links = path.isPrefix ? [] : linksOf(path.terms);
  return [[links.length === 0 ? path : exactly(...links)], [exactly(tag("activity", "file_change"))]];
}

const FIELDS = ["type", "activity", "sessionId", "agentType", "projectId", "userId"] as const;

function fieldTags(values: { readonly [Field in (typeof FIELDS)[number]]?: string | null | undefined }): string[] {
  return FIELDS.flatMap((field) => {
    const value = values[field];
    return typeof value === "string" ? [tag(field, value)] : [];
  });
}

/** Words never contain an underscore, so no text can imitate a tag. The common prefix keeps the indexes of prefixes small. */
function tag(field: string, value: string): string {
  return `___${hash("sha256", `${field} ${value}`).slice(0, 24)}`;
}
