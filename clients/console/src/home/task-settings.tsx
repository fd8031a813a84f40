import { signal } from "@preact/signals";
import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { text } from "../texts/en.ts";
import { Icon } from "../ui/icon.tsx";
import { Later } from "../ui/later.tsx";
import type { ChosenSettings } from "./task-settings-dialog.tsx";

const loadDialog = async () => (await import("./task-settings-dialog.tsx")).TaskSettingsDialog;

/** Settings of the next new tasks, by agent type. */
export const taskSettings = signal<ReadonlyMap<string, ChosenSettings | undefined>>(new Map());
const isChoosing = signal(false);

/** Shows the settings that are chosen for a new task, and opens their dialog. */
export function TaskSettingsButton({ agent }: { agent: Agent }): JSX.Element {
  const summary = taskSettings.value.get(agent.agentType)?.summary ?? "";
  const openDialog = () => {
    isChoosing.value = true;
  };
  return (
    <button type="button" class={summary === "" ? "icon-button" : "agent-choice cut"} title={text.taskSettings} onClick={openDialog}>
      {summary === "" ? <Icon name="options" size={18} /> : summary}
    </button>
  );
}

/** The dialog of `TaskSettingsButton`. It has a form, so it must be outside of the composer. */
export function TaskSettings({ agent }: { agent: Agent }): JSX.Element | null {
  const onChoose = (chosen: ChosenSettings | undefined) => {
    taskSettings.value = new Map(taskSettings.value).set(agent.agentType, chosen);
  };
  const onClose = () => {
    isChoosing.value = false;
  };
  const values = taskSettings.value.get(agent.agentType)?.values;
  return isChoosing.value ? <Later load={loadDialog} properties={{ agent, values, onChoose, onClose }} /> : null;
}
