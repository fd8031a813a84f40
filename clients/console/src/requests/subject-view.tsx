import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { PermissionRequested, ToolContent } from "#sdk";
import { LazyFileDiff } from "../content/lazy-diff.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { excerptOf } from "./excerpt.ts";
import { commandOf, subjectOf } from "./subject.ts";

/**
 * Everything that a permission allows. Of long texts, it says that more follows.
 * @param hasPreview whether the tool's content is shown, too, such as the change of a file
 */
export function SubjectView({ request, hasPreview = true }: { request: PermissionRequested; hasPreview?: boolean }): JSX.Element {
  const { text: subject, note, details } = subjectOf(request);
  const isTitleOfDiff = hasPreview && commandOf(request.input) === null && request.content?.some(({ type }) => type === "diff");
  return (
    <>
      {note !== null && <p>{visibleText(note)}</p>}
      {isTitleOfDiff ? <p class="soft">{visibleText(subject)}</p> : <LongText content={subject} />}
      {details.length > 0 && (
        <dl class="details">
          {details.map(([name, value]) => (
            <div key={name}>
              <dt>{visibleText(name)}</dt>
              <dd>
                <LongText content={value} />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {hasPreview && request.content?.map((block, index) => <Preview key={index} block={block} />)}
    </>
  );
}

function Preview({ block }: { block: ToolContent }): ComponentChildren {
  if (block.type === "diff") return <LazyFileDiff path={block.path} oldText={block.oldText} newText={block.newText} />;
  return block.type === "text" ? <LongText content={block.text} /> : null;
}

function LongText({ content }: { content: string }): JSX.Element {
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
