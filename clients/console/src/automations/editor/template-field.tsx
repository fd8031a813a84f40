import type { JSX } from "preact";
import { useId, useRef } from "preact/hooks";
import { Button } from "../../ui/button.tsx";

interface TemplateFieldProps {
  readonly label: string;
  readonly value: string;
  readonly placeholders: readonly string[];
  readonly rows?: number;
  readonly onChange: (value: string) => void;
}

/** A long text with placeholders, which buttons insert at the cursor. */
export function TemplateField({ label, value, placeholders, rows = 5, onChange }: TemplateFieldProps): JSX.Element {
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const insert = (placeholder: string) => {
    const { current } = field;
    if (current === null) return;
    current.setRangeText(`{{${placeholder}}}`, current.selectionStart, current.selectionEnd, "end");
    onChange(current.value);
    current.focus();
  };
  return (
    <div class="field template">
      <label for={id}>{label}</label>
      <textarea
        ref={field}
        id={id}
        class="input"
        dir="auto"
        rows={rows}
        required
        value={value}
        onInput={({ currentTarget }) => onChange(currentTarget.value)}
      />
      <p class="placeholders">
        <span class="soft">Insert:</span>
        {placeholders.map((placeholder) => (
          <Button variant="quiet" key={placeholder} onClick={() => insert(placeholder)}>
            <code>{placeholder}</code>
          </Button>
        ))}
      </p>
    </div>
  );
}
