import { Fragment, type JSX } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import type { TurnStarted } from "#sdk";
import { MediaView } from "../content/media.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { identity } from "../gateway/client.ts";
import { displayName, nameInSentence } from "../gateway/names.ts";
import { clockTime, counted } from "../page/format.ts";
import { partsOfPrompt } from "../review/comments/comment-prompt.ts";
import { Button } from "../ui/button.tsx";
import { foldedPrompt, splitAtFences } from "./folded-prompt.ts";

/** A prompt with its author and files. A long one is folded. */
export function Prompt({ start }: { start: TurnStarted }): JSX.Element {
  const { userId, writtenBy, text: prompt, ts, attachments = [] } = start;
  const [isOpen, setOpen] = useState(false);
  const frame = useRef<HTMLDivElement>(null);
  const folded = useMemo(() => foldedPrompt(prompt), [prompt]);
  const name = writtenBy === "gateway" ? `Diminuendo, for ${nameInSentence(userId)}` : displayName(userId);
  const isOwn = writtenBy === undefined && userId === identity.value?.userId;
  const toggle = () => {
    // Otherwise the reader is left far below the folded prompt.
    if (isOpen && (frame.current?.getBoundingClientRect().top ?? 0) < 0) frame.current?.scrollIntoView({ block: "start" });
    setOpen(!isOpen);
  };
  return (
    <div ref={frame} class="prompt">
      <span class={`avatar ${isOwn ? "" : "of-other"}`} title={name} aria-hidden="true">
        {/[\p{L}\p{N}]/u.exec(name)?.[0].toUpperCase()}
      </span>
      <div>
        {!isOwn && <bdi class="author cut">{visibleText(name)}</bdi>}
        {partsOfPrompt(folded === null || isOpen ? prompt : `${folded.excerpt}\u00a0…`).map(({ about, text: words }, index) => (
          <Fragment key={index}>
            {about !== undefined && (
              <blockquote class="commented-line">
                <code class="soft">{visibleText(about.place)}</code> <code>{visibleText(about.quote)}</code>
              </blockquote>
            )}
            {writtenBy === "gateway" ? splitAtFences(words).map(drawPart) : <p dir="auto">{visibleText(words)}</p>}
          </Fragment>
        ))}
        {folded !== null && (
          <Button variant="quiet" class="fold" aria-expanded={isOpen} onClick={toggle}>
            {isOpen ? "Show less" : `Show all ${folded.lines > 1 ? counted(folded.lines, "line") : counted(prompt.length, "character")}`}
          </Button>
        )}
        {attachments.length > 0 && (
          <div class="attached">
            {attachments.map((media, index) => (
              <MediaView key={index} media={media} description="" />
            ))}
          </div>
        )}
      </div>
      <time>{clockTime(ts)}</time>
    </div>
  );
}

function drawPart(text: string, index: number): JSX.Element {
  if (index % 2 === 0) return <p dir="auto">{visibleText(text.trim())}</p>;
  return (
    <pre class="commented-line">
      <code>{visibleText(text)}</code>
    </pre>
  );
}
