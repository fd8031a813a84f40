import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { SessionOption } from "#sdk";
import { type AgentSettings, distinctOptions } from "#sdk/view";
import { accountText } from "../../../shared/account-text.ts";
import { client } from "../gateway/client.ts";
import { text } from "../texts/en.ts";
import { Menu } from "../ui/menu.tsx";

/** Mode and options of a session's agent. Changes are shown once the agent has confirmed them. */
export function AgentControls({ sessionId, settings }: { sessionId: string; settings: AgentSettings }): JSX.Element {
  const [isChanging, setChanging] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const { modes, account } = settings;
  const options = distinctOptions(settings);
  const hasMenu = options.length > 0 || account !== undefined;
  const change = async (request: Promise<unknown>) => {
    setChanging(true);
    setProblem(null);
    await request.catch((error: Error) => setProblem(error.message));
    setChanging(false);
  };
  const hasModes = modes !== null && modes.available.length > 1;
  const mode = hasModes && (
    <select
      class="small-choice"
      aria-label={text.mode}
      title={modes.available.find(({ modeId }) => modeId === modes.currentModeId)?.description ?? text.mode}
      value={modes.currentModeId}
      disabled={isChanging}
      onChange={({ currentTarget }) => void change(client.setMode({ sessionId, modeId: currentTarget.value }))}
    >
      {modes.available.map(({ modeId, name }) => (
        <option key={modeId} value={modeId}>
          {name}
        </option>
      ))}
    </select>
  );
  return (
    <>
      {mode}
      {(hasMenu || hasModes) && (
        <Menu label={text.agentOptions} icon="options" class={hasMenu ? "" : "phone-only"} isForm>
          {hasModes && (
            <div class="option phone-only">
              {text.mode}
              {mode}
            </div>
          )}
          {options.map((option) => (
            <Option
              key={option.optionId}
              option={option}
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

interface OptionProps {
  readonly option: SessionOption;
  readonly isDisabled: boolean;
  readonly onChange: (value: string | boolean) => void;
}

function Option({ option, isDisabled, onChange }: OptionProps): JSX.Element {
  const { name, description, value, choices = [] } = option;
  const id = useId();
  return (
    <div class="option">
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
