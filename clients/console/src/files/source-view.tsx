import type { JSX } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { Code } from "../content/code-block.tsx";
import { languageOf } from "../content/language-of.ts";

interface SourceViewProps {
  readonly code: string;
  readonly path: string;
  /** Number of the line that is marked. */
  readonly line?: number | undefined;
  /** The line is scrolled into view again when this changes. */
  readonly target?: object;
  readonly onQuote: ((line: number, content: string) => void) | undefined;
}

/** A text with its line numbers. They are one text, as a long file has too many of them for buttons. */
export function SourceView({ code, path, line, target, onQuote }: SourceViewProps): JSX.Element {
  const lines = useMemo(() => code.replace(/\n$/, "").split("\n"), [code]);
  const numbers = useMemo(() => lines.map((_, index) => index + 1).join("\n"), [lines]);
  const coloured = useMemo(() => <Code code={code} language={languageOf(path)} isComplete />, [code, path]);
  const [frame, mark] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  useEffect(() => {
    if (mark.current !== null) frame.current?.scrollTo({ left: 0, top: mark.current.offsetTop - frame.current.clientHeight / 3 });
  }, [line, target]);
  const click = ({ currentTarget, offsetY }: MouseEvent & { currentTarget: HTMLElement }) => {
    const index = Math.min(lines.length - 1, Math.floor((offsetY / currentTarget.offsetHeight) * lines.length));
    onQuote?.(index + 1, lines[index] ?? "");
  };
  if (code === "") return <p class="file-note">This file is empty.</p>;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
    <div ref={frame} class="file-body" tabIndex={0}>
      <div class="source">
        {line !== undefined && <div ref={mark} class="target-line" style={{ "--index": Math.max(0, Math.min(line, lines.length) - 1) }} />}
        {/* By keyboard, lines are quoted in the view of the changes. */}
        <pre
          class="numbers"
          aria-hidden="true"
          title={onQuote && "Click a line number to write to the agent about the line"}
          onClick={click}
        >
          {numbers}
        </pre>
        <pre>{coloured}</pre>
      </div>
    </div>
  );
}
