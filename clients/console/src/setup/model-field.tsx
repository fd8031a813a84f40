import type { JSX } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import type { ListedModel } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { number } from "../page/format.ts";
import { containsWords } from "../ui/contains-words.ts";
import { PLAIN_INPUT } from "./agent-form.tsx";

interface ModelFieldProps {
  readonly listed: readonly ListedModel[];
  readonly value: string;
  /** Whether it takes the focus when it appears. */
  readonly hasFocus: boolean;
  readonly onChange: (model: string) => void;
}

/** The name of a model, above the provider's list. Typing narrows the list. */
export function ModelField({ listed, value, hasFocus, onChange }: ModelFieldProps): JSX.Element {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [search, setSearch] = useState("");
  useEffect(() => {
    if (!hasFocus) return;
    input.current?.focus();
    input.current?.select();
  }, []);
  const found = listed.filter(({ model, title }) => containsWords(`${model} ${title}`, search));
  const type = (typed: string) => {
    setSearch(typed);
    onChange(typed);
  };
  return (
    <div class="field">
      <label for={id}>Model</label>
      <input
        ref={input}
        id={id}
        class="input mono"
        required
        maxLength={SCALARS.AgentModelName.maxLength}
        placeholder={listed.length > 0 ? "Search, or type a name" : undefined}
        value={value}
        onInput={({ currentTarget }) => type(currentTarget.value)}
        {...PLAIN_INPUT}
      />
      {listed.length > 0 && found.length === 0 && <span class="soft">No listed model matches. The name is used as you typed it.</span>}
      {found.length > 0 && (
        <fieldset class="model-list" aria-label="Models of the provider">
          {found.map(({ model, title, contextTokens }) => (
            <label key={model}>
              <input type="radio" name={id} checked={model === value} onChange={() => onChange(model)} />
              <span class="cut">{title}</span> {title !== model && <code class="soft cut">{model}</code>}{" "}
              {contextTokens !== undefined && <small class="soft">{number(contextTokens)} tokens</small>}
            </label>
          ))}
        </fieldset>
      )}
    </div>
  );
}
