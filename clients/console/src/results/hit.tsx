import type { JSX } from "preact";
import type { MarkedText, SearchHit, SearchType } from "#sdk";
import { may } from "../gateway/client.ts";
import { nameInSentence } from "../gateway/names.ts";
import { clockTime, formatDate } from "../page/format.ts";
import type { Route } from "../page/routes.ts";
import type { IconName } from "../ui/icon.tsx";

/** Names of the kinds of results. */
export const TYPE_NAMES = {
  session: "Session",
  message: "Message",
  file: "File",
  skill: "Skill",
  automation: "Automation",
  setting: "Setting",
  entry: "Journal",
};

const ORIGINS = { message: "From", tool_call: "Tool call of", file_change: "Changed by" };

export const ICONS: Readonly<Record<SearchType, IconName>> = {
  session: "terminal",
  message: "message",
  file: "file",
  skill: "tool",
  automation: "schedule",
  setting: "settings",
  entry: "plan",
};

/** Age from which a time is shown with its year, in ms. */
const OLD_MS = 300 * 24 * 60 * 60 * 1000;

/** Maximum number of the matched words in the address of a result, and of those beside them. */
const MAX_WORDS = 8;

/** Returns a text that identifies a result. A prompt and its attachments have the same `seq`. */
export function hitKey({ type, subject, seq, snippet }: SearchHit): string {
  return `${type} ${subject} ${seq} ${snippet.map(({ text }) => text).join("")}`;
}

/** Returns the page that shows a result. */
export function hitRoute({ type, subject, title, turnId, activity, snippet }: SearchHit): Route {
  const query = `?${new URLSearchParams({ find: title.map((piece) => piece.text).join("") })}`;
  const [, id = ""] = subject.split("/");
  if (type === "entry" && may("audit:read")) return { page: "audit", query: `?${new URLSearchParams({ subject })}` };
  if (type === "automation") return { page: "automation", automationId: id };
  if (type === "skill") return { page: "skills", query };
  if (type === "file") return { page: "uploads", query };
  if (type === "setting") return { page: "settings" };
  // A user has saved the file between turns.
  if (activity === "file_change" && turnId === undefined) return { page: "changes", sessionId: id };
  return { page: "conversation", sessionId: id, ...(turnId === undefined ? {} : { turnId, query: matchQuery(snippet) }) };
}

/** Returns the query by which a conversation finds the place of a snippet. */
function matchQuery(snippet: readonly MarkedText[]): string {
  const words = snippet.flatMap(({ text, marked }) => (marked ? text : []));
  const context = snippet.flatMap(({ text, marked }) => (marked ? [] : (text.match(/[\p{L}\p{N}]{3,20}/gu) ?? [])));
  const joined = (all: string[]) => [...new Set(all)].slice(0, MAX_WORDS).join(" ");
  return words.length === 0 ? "" : `?${new URLSearchParams({ match: joined(words), near: joined(context) })}`;
}

/** Name, origin and matching text of a result. */
export function Hit({ hit }: { hit: SearchHit }): JSX.Element {
  const { type, title, snippet, role, activity, userId = "", time, matchedBy } = hit;
  const kind =
    role === undefined ? TYPE_NAMES[type] : `${ORIGINS[activity ?? "message"]} ${role === "agent" ? "the agent" : nameInSentence(userId)}`;
  const when = Date.now() - Date.parse(time) < OLD_MS ? clockTime(Date.parse(time)) : formatDate(time);
  return (
    <span class="hit">
      <span class="hit-title cut" dir="auto">
        <Marked pieces={title} />
      </span>{" "}
      <span class="hit-facts cut">{[kind, when, ...(matchedBy === "meaning" ? ["similar meaning"] : [])].join(" · ")}</span>{" "}
      {snippet.length > 0 && (
        <span class="hit-snippet" dir="auto">
          <Marked pieces={snippet} />
        </span>
      )}
    </span>
  );
}

function Marked({ pieces }: { pieces: readonly MarkedText[] }): JSX.Element {
  return <>{pieces.map((piece, index) => (piece.marked ? <mark key={index}>{piece.text}</mark> : piece.text))}</>;
}
