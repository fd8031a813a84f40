import type { JSX } from "preact";
import type { NoteEvent } from "#sdk/view";
import { visibleText } from "../content/visible-text.tsx";
import { nameOf } from "../gateway/names.ts";
import { text } from "../texts/en.ts";
import { Icon } from "../ui/icon.tsx";

/** An incident of a turn in one line. */
export function Note({ event }: { event: NoteEvent }): JSX.Element | null {
  if (event.type === "steered") {
    return (
      <div class="guidance">
        <span class="soft">{text.guidanceBy(nameOf(event.userId))}</span>
        <p dir="auto">{visibleText(event.content)}</p>
      </div>
    );
  }
  const content = explanationOf(event);
  if (content === null) return null;
  const isError = event.type === "sandbox.limit_exceeded" || (event.type === "agent.notice" && event.severity === "error");
  return (
    <p class={isError ? "note bad" : "note"}>
      <Icon name="alert" />
      {visibleText(content)}
    </p>
  );
}

function explanationOf(event: Exclude<NoteEvent, { type: "steered" }>): string | null {
  switch (event.type) {
    case "agent.notice":
      return event.description === undefined ? event.title : `${event.title.replace(/\.$/, "")}: ${event.description}`;
    case "context.restored":
      if (event.how === "loaded") return null;
      return event.how === "lost" ? text.contextLost : text.contextRetold(event.messages);
    case "mcp_server.failed":
      return text.mcpServerFailed(event.name, event.reason);
    case "files_skipped":
      return text.filesSkipped(event.count);
    case "sandbox.limit_exceeded":
      return event.message;
    case "sandbox.provisioning":
      return event.message ?? text.sandboxStarts;
    case "sandbox.init":
    case "sandbox.removed":
      return event.message ?? null;
  }
}
