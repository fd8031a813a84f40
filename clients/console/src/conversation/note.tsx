import type { JSX } from "preact";
import type { NoteEvent } from "#sdk/view";
import { visibleText } from "../content/visible-text.tsx";
import { nameInSentence } from "../gateway/names.ts";
import { counted } from "../page/format.ts";
import { Icon } from "../ui/icon.tsx";

/** An incident of a turn in one line. */
export function Note({ event }: { event: NoteEvent }): JSX.Element | null {
  if (event.type === "steered") {
    return (
      <div class="guidance">
        <span class="soft">Guidance by {nameInSentence(event.userId)}</span>
        <p dir="auto">{visibleText(event.content)}</p>
      </div>
    );
  }
  const content = noteText(event);
  if (content === null) return null;
  const isError = event.type === "sandbox.limit_exceeded" || (event.type === "agent.notice" && event.severity === "error");
  return (
    <p class={isError ? "note bad" : "note"}>
      <Icon name="alert" />
      {visibleText(content)}
    </p>
  );
}

function noteText(event: Exclude<NoteEvent, { type: "steered" }>): string | null {
  switch (event.type) {
    case "agent.notice":
      return event.description === undefined ? event.title : `${event.title.replace(/\.$/, "")}: ${event.description}`;
    case "context.restored":
      if (event.how === "loaded") return null;
      return event.how === "lost"
        ? "The agent was restarted and does not know the earlier conversation."
        : `The agent was restarted with the last ${counted(event.messages, "message")} of the conversation.`;
    case "mcp_server.failed":
      return `The MCP server “${event.name}” is not available. ${event.reason}`;
    case "files_skipped":
      return `${counted(event.count, "changed file has", "changed files have")} no stored version.`;
    case "sandbox.limit_exceeded":
      return event.message;
    case "sandbox.provisioning":
      return event.message ?? "A sandbox is being prepared …";
    case "sandbox.init":
    case "sandbox.removed":
      return event.message ?? null;
  }
}
