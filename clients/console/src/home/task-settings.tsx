import type { JSX } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Agent } from "#sdk";
import { defaultLabel, type MainSetting, mainSettings, nameOfValue, valueIn, withValue } from "../composer/main-settings.ts";
import { loadOffer, offers, projectDefaults, taskSettings } from "../composer/task-choices.ts";
import { Button } from "../ui/button.tsx";
import { Problem } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { Lazy } from "../ui/lazy.tsx";
import { placeMenu } from "../ui/menu.tsx";

const loadDialog = async () => (await import("./task-settings-dialog.tsx")).TaskSettingsDialog;

/** Model and mode of a new task, and a button that opens the dialog with all options of its agent. */
export function TaskSettingsControls({ agent }: { agent: Agent }): JSX.Element {
  const { agentType } = agent;
  const [model, mode] = mainSettings(agent, offers.all.value.get(agentType));
  const [isChoosing, setChoosing] = useState(false);
  return (
    <>
      <SettingChip agentType={agentType} setting={model} isListed={agent.models !== undefined} />
      <SettingChip agentType={agentType} setting={mode} isListed={false} />
      <Button variant="plain" class="choice-chip" onClick={() => setChoosing(true)}>
        All settings
      </Button>
      {isChoosing && <Lazy load={loadDialog} properties={{ agent, onClose: () => setChoosing(false) }} isQuiet />}
    </>
  );
}

interface SettingChipProps {
  readonly agentType: string;
  readonly setting: MainSetting;
  /** Whether the catalogue lists the choices, so that the agent need not be asked. */
  readonly isListed: boolean;
}

/** The model or the mode of a new task. Opening it asks for the current choices. */
function SettingChip({ agentType, setting, isListed }: SettingChipProps): JSX.Element | null {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const menu = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  // Its size changes when the choices arrive.
  useLayoutEffect(() => {
    if (isOpen && menu.current !== null && button.current !== null) placeMenu(menu.current, button.current);
  });
  const { label, choices } = setting;
  const values = taskSettings.all.value.get(agentType);
  const chosen = valueIn(values, setting);
  const usual = valueIn(projectDefaults(agentType), setting) ?? setting.usual;
  const current = chosen ?? usual;
  if (choices?.length === 0 && chosen === undefined && !isOpen) return null;
  const toggle = ({ newState }: ToggleEvent) => {
    setOpen(newState === "open");
    setProblem(null);
    if (newState === "open" && !isListed) loadOffer(agentType).catch((error: Error) => setProblem(error.message));
  };
  const item = (value: string | undefined, name: string, description?: string) => {
    const choose = () => {
      taskSettings.set(agentType, withValue(values, setting, value));
      menu.current?.hidePopover();
    };
    return (
      <Button variant="plain" key={value} aria-pressed={value === chosen} onClick={choose}>
        <Icon name="check" size={14} />
        {name} {description !== undefined && <span class="soft">{description}</span>}
      </Button>
    );
  };
  return (
    <>
      <Button variant="plain" class="choice-chip" ref={button} popovertarget={id}>
        <span>
          <span class="soft">{label}</span> {current !== undefined && <span class="cut">{nameOfValue(setting, current)}</span>}
        </span>
        <Icon name="open" size={14} />
      </Button>
      <div ref={menu} id={id} class="menu chip-menu" popover="auto" onToggle={toggle}>
        {isOpen && (
          <>
            {item(undefined, defaultLabel(usual === undefined ? undefined : nameOfValue(setting, usual)))}
            {choices?.map(({ value, name, description }) => item(value, name, description))}
            <Problem message={problem} />
            {problem === null && !choices?.length && (
              <p class="soft" role="status">
                {choices === null ? "Asking the agent for its modes and options…" : "This agent offers no choice."}
              </p>
            )}
          </>
        )}
      </div>
    </>
  );
}
