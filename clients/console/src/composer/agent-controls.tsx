import type { JSX } from "preact";
import { useId } from "preact/hooks";
import type { SessionOption } from "#sdk";
import { type AgentSettings, distinctOptions, type SessionView } from "#sdk/view";
import { accountText } from "../../../shared/account-text.ts";
import { isAutomaticMode, lacksSandbox } from "../../../shared/sandbox-notes.ts";
import { agents } from "../gateway/agents.ts";
import { client } from "../gateway/client.ts";
import { useAction } from "../ui/form.tsx";
import { Menu } from "../ui/menu.tsx";
import { namedModels } from "./main-settings.ts";

interface AgentControlsProps {
  readonly sessionId: string;
  readonly agentType: string | undefined;
  readonly view: Pick<SessionView, "settings" | "turns" | "workspaceEvents">;
}

const NO_SETTINGS: AgentSettings = { modes: null, options: [] };

/** Mode and options of a session's agent. Changes are shown once the agent has confirmed them. */
export function AgentControls({ sessionId, agentType, view }: AgentControlsProps): JSX.Element {
  const { run, isBusy: isChanging, problem } = useAction();
  const settings = view.settings ?? NO_SETTINGS;
  const { modes, account } = settings;
  const options = distinctOptions(settings);
  const model = options.find(({ category, kind }) => category === "model" && kind === "select");
  const others = options.filter((option) => option !== model);
  const hasMenu = others.length > 0 || account !== undefined;
  const agent = agents.value?.find((candidate) => candidate.agentType === agentType);
  const isExposed = agent !== undefined && lacksSandbox(agent);
  const replaced = view.workspaceEvents.findLast((event) => event.type === "conversation.started" && event.previousAgentType !== undefined);
  const ownTurns = view.turns.filter(({ start }) => (start?.seq ?? 0) >= (replaced?.seq ?? 0));
  const fixedModel = agent?.model ?? ownTurns.findLast(({ usage }) => usage?.models?.length)?.usage?.models?.[0]?.model;
  const hasModes = modes !== null && modes.available.length > 1;
  const mode = hasModes && (
    <SmallChoice
      label="Mode"
      hint={modes.available.find(({ modeId }) => modeId === modes.currentModeId)?.description}
      value={modes.currentModeId}
      choices={modes.available.map(({ modeId, name }) => ({ value: modeId, name }))}
      warns={isExposed}
      isDisabled={isChanging}
      onChange={(modeId) => run(() => client.setMode({ sessionId, modeId }))}
    />
  );
  return (
    <>
      {model !== undefined && (
        <SmallChoice
          label={model.name}
          hint={model.description}
          value={String(model.value)}
          choices={namedModels(model.choices ?? [])}
          isDisabled={isChanging}
          onChange={(value) => run(() => client.setOption({ sessionId, optionId: model.optionId, value }))}
        />
      )}
      {model === undefined && fixedModel !== undefined && (
        <span class="soft cut model-name" title="Model">
          {fixedModel}
        </span>
      )}
      {mode && <span class="mode-choice">{mode}</span>}
      {(hasMenu || hasModes) && (
        <Menu label="Options of the agent" icon="options" class={hasMenu ? "" : "phone-only"} isForm>
          {hasModes && <div class="option phone-only">Mode{mode}</div>}
          {others.map((option) => (
            <Option
              key={option.optionId}
              option={option}
              warns={isExposed && option.category === "mode"}
              isDisabled={isChanging}
              onChange={(value) => run(() => client.setOption({ sessionId, optionId: option.optionId, value }))}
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
  /** Whether the choices are modes of an agent without a sandbox. */
  readonly warns?: boolean;
  readonly isDisabled: boolean;
  readonly onChange: (value: string) => void;
}

function SmallChoice({ label, hint, value, choices, warns = false, isDisabled, onChange }: SmallChoiceProps): JSX.Element {
  return (
    <span class="small-choice">
      <select
        aria-label={label}
        title={hint ?? label}
        value={value}
        disabled={isDisabled}
        onChange={({ currentTarget }) => onChange(currentTarget.value)}
      >
        <Choices choices={choices} warns={warns} />
      </select>
    </span>
  );
}

/** The options of a list. A mode applies as soon as it is chosen, so the list itself shows which ones act unasked without a sandbox. */
function Choices({ choices, warns }: Pick<SmallChoiceProps, "choices" | "warns">): JSX.Element {
  const unasked = choices.filter(({ value }) => warns && isAutomaticMode(value));
  const options = (some: typeof choices) =>
    some.map(({ value, name }) => (
      <option key={value} value={value}>
        {name}
      </option>
    ));
  return (
    <>
      {options(choices.filter((choice) => !unasked.includes(choice)))}
      {unasked.length > 0 && <optgroup label="No sandbox: can act without asking">{options(unasked)}</optgroup>}
    </>
  );
}

interface OptionProps extends Pick<SmallChoiceProps, "warns"> {
  readonly option: SessionOption;
  readonly isDisabled: boolean;
  readonly onChange: (value: string | boolean) => void;
}

function Option({ option, warns = false, isDisabled, onChange }: OptionProps): JSX.Element {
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
          <Choices choices={choices} warns={warns} />
        </select>
      )}
    </div>
  );
}
