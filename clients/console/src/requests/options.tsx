import type { JSX } from "preact";
import type { PendingRequest } from "#sdk";
import type { Choice } from "../../../../packages/conversation/schema-choices.ts";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { sessions } from "../gateway/sessions.ts";
import { useShortcuts } from "../page/shortcuts.ts";
import { continuesText } from "../page/typing.ts";
import { Button } from "../ui/button.tsx";
import { Key } from "../ui/key.tsx";
import type { Answering } from "./answering.ts";

/** Options with longer names stand below each other. */
const SHORT_NAME_LENGTH = 28;

/** The agent's own options as buttons. With `hasKeys`, number keys choose them. */
export function Options({
  request,
  answering,
  hasKeys = false,
}: {
  request: PendingRequest;
  answering: Answering;
  hasKeys?: boolean;
}): JSX.Element {
  const { answer, isSending } = answering;
  const { options = [] } = request;
  // Allowing something for ever is never the highlighted choice.
  const first = options.findIndex((option) => "kind" in option && option.kind === "allow_once");
  const agentType = sessions.value?.get(request.sessionId)?.session.agentType;
  const offersAlways = options.some((option) => "kind" in option && option.kind === "allow_always");
  return (
    <>
      <OptionButtons
        options={options.map((option) => ({ ...option, title: option.name }))}
        primary={first}
        hasKeys={hasKeys}
        isDisabled={isSending}
        onChoose={(index) => answer({ optionId: options[index]?.optionId ?? "" })}
      />
      {offersAlways && agentType !== undefined && <SandboxNote choices={[{ agentType }]} shown="offered" />}
    </>
  );
}

interface OptionButtonsProps {
  readonly options: readonly Omit<Choice, "value">[];
  /** Index of the highlighted option. */
  readonly primary?: number;
  /** Indexes of the selected options, as texts. Undefined if a button answers at once. */
  readonly selected?: readonly string[] | undefined;
  readonly hasKeys: boolean;
  readonly isDisabled: boolean;
  readonly onChoose: (index: number) => void;
}

/** Numbered buttons with their explanations. */
export function OptionButtons({ options, primary, selected, hasKeys, isDisabled, onChoose }: OptionButtonsProps): JSX.Element {
  const press = (index: number) => (event: KeyboardEvent) => {
    // The text field has the focus afterwards, and would take the key.
    event.preventDefault();
    if (!isDisabled && !continuesText()) onChoose(index);
  };
  useShortcuts(Object.fromEntries(options.slice(0, hasKeys ? 9 : 0).map((_, index) => [String(index + 1), press(index)])));
  return (
    <div class={options.some(({ title, description }) => description || title.length > SHORT_NAME_LENGTH) ? "options listed" : "options"}>
      {options.map(({ title, description }, index) => (
        <Button
          variant={index === primary ? "primary" : "normal"}
          key={index}
          disabled={isDisabled}
          aria-pressed={selected?.includes(String(index))}
          aria-keyshortcuts={hasKeys && index < 9 ? String(index + 1) : undefined}
          onClick={() => onChoose(index)}
        >
          <span dir="auto">
            {visibleText(title)}
            {description && <span class="soft explanation"> {visibleText(description)}</span>}
          </span>
          {hasKeys && index < 9 && <Key name={String(index + 1)} />}
        </Button>
      ))}
    </div>
  );
}
