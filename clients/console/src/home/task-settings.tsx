import { signal } from "@preact/signals";
import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { mainSettings, summaryOfOthers } from "../composer/main-settings.ts";
import { offers, taskSettings } from "../composer/task-choices.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { Lazy } from "../ui/later.tsx";
import { SettingChip } from "./setting-chip.tsx";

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
