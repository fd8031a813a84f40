import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Agent } from "#sdk";
import {
  defaultLabel,
  type MainSetting,
  mainSettings,
  nameOfValue,
  summaryOfOthers,
  valueIn,
  withValue,
} from "../composer/main-settings.ts";
import { loadOffer, offers, projectDefaults, taskSettings } from "../composer/task-choices.ts";
import { Button } from "../ui/button.tsx";
import { Problem } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { Lazy } from "../ui/lazy.tsx";
import { placeMenu } from "../ui/menu.tsx";

const loadDialog = async () => (await import("./task-settings-dialog.tsx")).TaskSettingsDialog;

const isChoosing = signal(false);

/** Model and mode of a new task, and a button that shows its other options and opens their dialog. */
export function TaskSettingsControls({ agent }: { agent: Agent }): JSX.Element {
  const { agentType } = agent;
  const offer = offers.all.value.get(agentType);
  const [model, mode] = mainSettings(agent, offer);
  const summary = summaryOfOthers(taskSettings.all.value.get(agentType), offer, [model, mode]);
  const openDialog = () => {
    isChoosing.value = true;
  };
  return (
    <>
      <SettingChip agentType={agentType} setting={model} isListed={agent.models !== undefined} />
      <SettingChip agentType={agentType} setting={mode} isListed={false} />
      <Button
        variant={summary === "" ? "icon" : "plain"}
        class={summary === "" ? undefined : "agent-choice cut"}
        title="Mode, model and options"
        onClick={openDialog}
      >
        {summary === "" ? <Icon name="options" size={18} /> : summary}
      </Button>
    </>
  );
}

/** The dialog of `TaskSettingsControls`. It has a form, so it must be outside of the composer. */
export function TaskSettings({ agent }: { agent: Agent }): JSX.Element | null {
  const onClose = () => {
    isChoosing.value = false;
  };
  return isChoosing.value ? <Lazy load={loadDialog} properties={{ agent, onClose }} isQuiet /> : null;
}

interface SettingChipProps {
  readonly agentType: string;
  readonly setting: MainSetting;
  /** Whether the catalogue lists the choices, so that the agent need not be asked. */
  readonly isListed: boolean;
}

/** The model or the mode of a new task. The agent is asked for its choices only when the person opens them. */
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
          <span class={chosen === undefined && usual === undefined ? "soft" : "soft label"}>{label}</span>{" "}
          <span class={chosen === undefined && usual === undefined ? "label" : "cut"}>{nameOfValue(setting, chosen ?? usual)}</span>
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
