import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { PermissionRequested } from "#sdk";
import { type Subject, subjectOf } from "../../../shared/request-subject.ts";
import { visibleText } from "../content/visible-text.tsx";
import { sessions } from "../gateway/sessions.ts";
import { counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { excerptOf } from "./excerpt.ts";

/** Returns what a request allows, with paths relative to the workspace of its own session. */
export function subjectIn(request: PermissionRequested): Subject {
  const { sessionId } = request;
  return subjectOf(request, { sessionId, cwd: sessions.peek()?.get(sessionId)?.session.cwd });
}

/**
 * The command or the tool that a permission allows, with its arguments. Long texts are marked as truncated.
 * @param hasTitle false if a preview says the same
 */
export function SubjectView({ subject, hasTitle = true }: { subject: Subject; hasTitle?: boolean }): JSX.Element {
  const { text, note, details } = subject;
  return (
    <>
      {note !== null && <p>{visibleText(note)}</p>}
      {hasTitle && <LongText content={text} />}
      {details.length > 0 && (
        <dl class="details">
          {details.map(([name, value], index) => (
            <div key={index}>
              <dt>{visibleText(name)}</dt>
              <dd>
                <LongText content={value} />
              </dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}

/** A text of a request, of which only the start is shown until the person asks for the rest. */
export function LongText({ content }: { content: string }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const shown = isOpen ? content : excerptOf(content);
  const rest = content.length - shown.length;
  return (
    <>
      <pre class="subject">{visibleText(shown)}</pre>
      {rest > 0 && (
        <Button class="more-follows" onClick={() => setOpen(true)}>
          More follows: show {counted(rest, "further character")}
        </Button>
      )}
    </>
  );
}
