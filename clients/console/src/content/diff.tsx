import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { remarkWithoutLines } from "../../../shared/line-diff.ts";
import { counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { memo } from "../ui/memo.ts";
import { Counts } from "./counts.tsx";
import { type Diff, type DiffPart, diffOf } from "./diff-parts.ts";
import { visibleText } from "./visible-text.tsx";

interface FileDiffProps {
  readonly path: string;
  /** Null if the file is new. */
  readonly oldText: string | null;
  readonly newText: string;
}

/** Called with a line that the person wants to talk about. Without it, lines have no numbers. */
type QuoteHandler = ((line: number, content: string) => void) | undefined;

/** The change of a file: its name and the number of changed lines, and the diff below. */
export const FileDiff = memo(({ path, oldText, newText }: FileDiffProps) => {
  const diff = useMemo(() => diffOf(oldText, newText), [oldText, newText]);
  const remark = oldText === null || diff.added + diff.removed === 0 ? remarkWithoutLines(oldText, newText) : null;
  return (
    <div class="card diff">
      <header>
        <Icon name="edit" />
        <h3 class="path">{visibleText(path)}</h3>
        {remark !== null && <span class="soft cut remark">{remark}</span>}
        <Counts added={diff.added} removed={diff.removed} />
      </header>
      <Lines diff={diff} />
    </div>
  );
});

export function Lines({ diff, onQuote }: { diff: Diff; onQuote?: QuoteHandler }): JSX.Element {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
    <div class={`lines ${onQuote === undefined ? "" : "numbered"}`} tabIndex={0}>
      <div>
        {diff.parts.map((part, index) => (
          <Part key={index} part={part} onQuote={onQuote} />
        ))}
        {diff.parts.length === 0 && <p class="soft empty-file">Empty</p>}
      </div>
    </div>
  );
}

const SIGNS = { same: " ", added: "+", removed: "−" } as const;

/** Number of lines that a part shows at first, and that are added with each click. */
const LINES_AT_ONCE = 200;

function Part({ part, onQuote }: { part: DiffPart; onQuote: QuoteHandler }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const [limit, setLimit] = useState(LINES_AT_ONCE);
  if (part.isHidden && !isOpen) {
    return (
      <Button variant="plain" class="gap" onClick={() => setOpen(true)}>
        {counted(part.lines.length, "unchanged line")}
      </Button>
    );
  }
  return (
    <>
      {part.lines.slice(0, limit).map(({ kind, text: content, number }) => (
        <div class={`line ${kind}`}>
          {onQuote !== undefined &&
            (number === null ? (
              <span class="number" />
            ) : (
              <Button
                variant="plain"
                class="number"
                aria-label={`Line ${number}: write to the agent about it`}
                onClick={() => onQuote(number, content)}
              >
                {number}
              </Button>
            ))}
          <span class="sign">{SIGNS[kind]}</span>
          <span class="text">{visibleText(content)}</span>
        </div>
      ))}
      {part.lines.length > limit && (
        <Button variant="plain" class="gap" onClick={() => setLimit(limit + LINES_AT_ONCE)}>
          Show more of {counted(part.lines.length - limit, "further line")}
        </Button>
      )}
    </>
  );
}
