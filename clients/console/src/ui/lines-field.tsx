import type { JSX, TextareaHTMLAttributes } from "preact";
import { useId } from "preact/hooks";

interface LinesFieldProps extends TextareaHTMLAttributes {
  readonly label: string;
  readonly hint: string;
  readonly name: string;
  /** The initial lines. */
  readonly lines?: readonly string[] | undefined;
}

/** A labelled field of a form, for several lines of text. */
export function LinesField({ label, hint, lines, ...attributes }: LinesFieldProps): JSX.Element {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <textarea
        id={id}
        class="input mono"
        rows={2}
        defaultValue={lines?.join("\n")}
        autoComplete="off"
        autoCapitalize="none"
        spellcheck={false}
        aria-describedby={`${id}-hint`}
        {...attributes}
      />
      <span id={`${id}-hint`} class="soft">
        {hint}
      </span>
    </div>
  );
}

export function nonEmptyLines(lines: string): string[] {
  return lines.split("\n").flatMap((line) => line.trim() || []);
}

/** Reads lines of names and values. @throws Error with a message for the person */
export function pairsOf(lines: string, separator: string, label: string): Record<string, string> {
  return Object.fromEntries(
    nonEmptyLines(lines).map((line, index) => {
      const at = line.indexOf(separator);
      if (at < 1) throw new Error(`${label}: Line ${index + 1} needs “${separator}” after the name.`);
      return [line.slice(0, at).trim(), line.slice(at + 1).trim()];
    }),
  );
}
