import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/** A command or a file that completes what is being typed. */
export interface Completion {
  readonly name: string;
  /** Shown after the name. */
  readonly hint?: string | undefined;
  readonly description: string;
  /** Text that replaces what was typed. */
  readonly replacement: string;
}

interface CompletionListProps {
  readonly id: string;
  readonly label: string;
  readonly completions: readonly Completion[];
  /** Index of the completion that Enter takes. */
  readonly active: number;
  readonly note: string | null;
  readonly onChoose: (completion: Completion) => void;
}

/** Height that the list needs below the text field, in pixels. With less, it opens on the side with more room. */
const COMPLETION_LIST_HEIGHT = 260;

/** Completions beside the text field. */
export function CompletionList({ id, label, completions, active, note, onChoose }: CompletionListProps): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { top = 0, bottom = 0 } = frame.current?.parentElement?.getBoundingClientRect() ?? {};
    frame.current?.toggleAttribute("data-below", innerHeight - bottom > Math.min(COMPLETION_LIST_HEIGHT, top));
  }, []);
  useLayoutEffect(() => {
    document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: "nearest" });
  }, [active, completions[0]?.replacement]);
  return (
    <div ref={frame} class="completions">
      {completions.length > 0 && (
        <div id={id} role="listbox" aria-label={label} tabIndex={0} onMouseDown={(event) => event.preventDefault()}>
          {completions.map((completion, index) => (
            // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the text field, which names the active option
            // biome-ignore lint/a11y/useKeyWithClickEvents: the text field handles the keys
            <div
              key={completion.replacement}
              id={`${id}-${index}`}
              role="option"
              aria-selected={index === active}
              onClick={() => onChoose(completion)}
            >
              <span class="mono cut">
                {completion.name} {completion.hint !== undefined && <span class="soft">{completion.hint}</span>}
              </span>
              <span class="soft cut">{completion.description}</span>
            </div>
          ))}
        </div>
      )}
      {note !== null && (
        <p class="soft" role="status">
          {note}
        </p>
      )}
    </div>
  );
}
