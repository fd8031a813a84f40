import { type ComponentChildren, createContext, type JSX } from "preact";
import { useContext } from "preact/hooks";
import type { FootnoteToken } from "./markdown-lexer.ts";
import { jump } from "./markdown-link.tsx";

/** Labels of the footnotes of a text, in the order of their numbers. */
export const FootnoteLabels = createContext<readonly string[]>([]);

/** The number of a footnote. Without such a footnote it is text, for example the `[^a-z]` of a regular expression. */
export function FootnoteReference({ token: { label, raw } }: { token: FootnoteToken }): JSX.Element {
  const number = useContext(FootnoteLabels).indexOf(label) + 1;
  if (number === 0) return <>{raw}</>;
  const open = (event: MouseEvent) => jump(event, ({ dataset }) => dataset["footnote"] === label);
  return (
    <sup class="footnote-reference">
      <a href={`#footnote-${number}`} data-reference={label} aria-label={`Footnote ${number}`} onClick={open}>
        {number}
      </a>
    </sup>
  );
}

/** An item of the list of footnotes, with a link back to its first reference. */
export function Footnote({ label, number, children }: { label: string; number: number; children: ComponentChildren }): JSX.Element {
  const back = (event: MouseEvent) => jump(event, ({ dataset }) => dataset["reference"] === label);
  return (
    <li data-footnote={label}>
      {children}{" "}
      <a href={`#reference-${number}`} aria-label={`Back to reference ${number}`} onClick={back}>
        ↩︎
      </a>
    </li>
  );
}
