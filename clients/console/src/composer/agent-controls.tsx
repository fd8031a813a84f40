import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { SessionOption } from "#sdk";
import { type AgentSettings, distinctOptions } from "#sdk/view";
import { accountText } from "../../../shared/account-text.ts";
import { client } from "../gateway/client.ts";
import { Menu } from "../ui/menu.tsx";

/** Mode and options of a session's agent. Changes are shown once the agent has confirmed them. */
export function AgentControls({ sessionId, settings }: { sessionId: string; settings: AgentSettings }): JSX.Element {
  const [isChanging, setChanging] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const { modes, account } = settings;
  const options = distinctOptions(settings);
  const model = options.find(({ category, kind }) => category === "model" && kind === "select");
  const hasMenu = options.some((option) => option !== model) || account !== undefined;
  const change = async (request: Promise<unknown>) => {
    setChanging(true);
    setProblem(null);
    await request.catch((error: Error) => setProblem(error.message));
    setChanging(false);
  };
  const hasModes = modes !== null && modes.available.length > 1;
  const mode = hasModes && (
    <SmallChoice
      label="Mode"
      hint={modes.available.find(({ modeId }) => modeId === modes.currentModeId)?.description}
      value={modes.currentModeId}
      choices={modes.available.map(({ modeId, name }) => ({ value: modeId, name }))}
      isDisabled={isChanging}
      onChange={(modeId) => void change(client.setMode({ sessionId, modeId }))}
    />
  );
  return (
    <>
      {model !== undefined && (
        <SmallChoice
          label={model.name}
          hint={model.description}
          value={String(model.value)}
          choices={model.choices ?? []}
          isDisabled={isChanging}
          onChange={(value) => void change(client.setOption({ sessionId, optionId: model.optionId, value }))}
        />
      )}
      {mode}
      {(options.length > 0 || hasMenu || hasModes) && (
        <Menu label="Options of the agent" icon="options" class={hasMenu ? "" : "phone-only"} isForm>
          {hasModes && <div class="option phone-only">Mode{mode}</div>}
          {options.map((option) => (
            <Option
              key={option.optionId}
              option={option}
              isBesideMenu={option === model}
              isDisabled={isChanging}
              onChange={(value) => void change(client.setOption({ sessionId, optionId: option.optionId, value }))}
            />
          ))}
          {account !== undefined && <div class="option soft">{accountText(account)}</div>}
        </Menu>
      )}
      {account?.signedIn === false && <span class="bad cut">{accountText(account)}</span>}
      {problem !== null && (
        <span class="bad cut" role="alert" title={problem}>
          {problem}
        </span>
      )}
    </>
  );
}

interface SmallChoiceProps {
  readonly label: string;
  readonly hint: string | undefined;
  readonly value: string;
  readonly choices: readonly { readonly value: string; readonly name: string }[];
  readonly isDisabled: boolean;
  readonly onChange: (value: string) => void;
}

function SmallChoice({ label, hint, value, choices, isDisabled, onChange }: SmallChoiceProps): JSX.Element {
  return (
    <span class="small-choice">
      <select
        aria-label={label}
        title={hint ?? label}
        value={value}
        disabled={isDisabled}
        onChange={({ currentTarget }) => onChange(currentTarget.value)}
      >
        {choices.map((choice) => (
          <option key={choice.value} value={choice.value}>
            {choice.name}
          </option>
        ))}
      </select>
    </span>
  );
}

interface OptionProps {
  readonly option: SessionOption;
  /** Whether the option has its own control, except on a phone. */
  readonly isBesideMenu: boolean;
  readonly isDisabled: boolean;
  readonly onChange: (value: string | boolean) => void;
}

function Option({ option, isBesideMenu, isDisabled, onChange }: OptionProps): JSX.Element {
  const { name, description, value, choices = [] } = option;
  const id = useId();
  return (
    <div class={`option ${isBesideMenu ? "phone-only" : ""}`}>
      <label for={id}>
        {name}
        {description !== undefined && <span class="soft">{description}</span>}
      </label>
      {typeof value === "boolean" ? (
        <input
          id={id}
          type="checkbox"
          class="toggle"
          checked={value}
          disabled={isDisabled}
          onChange={({ currentTarget }) => onChange(currentTarget.checked)}
        />
      ) : (
        <select id={id} class="input" value={value} disabled={isDisabled} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
          {choices.map((choice) => (
            <option key={choice.value} value={choice.value}>
              {choice.name}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}
