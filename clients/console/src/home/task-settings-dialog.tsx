import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Agent, AgentSettings, SettingValues } from "#sdk";
import { SettingFields, settingsIn, summaryOf } from "../composer/setting-fields.tsx";
import { chosenProject } from "../gateway/repositories.ts";
import { agentSettingsText as text } from "../texts/agent-settings.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Form } from "../ui/form.tsx";

export interface ChosenSettings {
  readonly values: SettingValues;
  /** Names of the values. */
  readonly summary: string;
}

interface TaskSettingsDialogProps {
  readonly agent: Agent;
  readonly values: SettingValues | undefined;
  readonly onChoose: (chosen: ChosenSettings | undefined) => void;
  readonly onClose: () => void;
}

/** Chooses the mode, model and options of a new task. */
export function TaskSettingsDialog({ agent: { agentType, title }, values, onChoose, onClose }: TaskSettingsDialogProps): JSX.Element {
  const [offered, setOffered] = useState<AgentSettings | null>(null);
  const project = chosenProject.value;
  const defaults = (project?.agentType ?? agentType) === agentType ? project?.settings : undefined;
  const submit = async (form: Readonly<Record<string, string>>) => {
    const chosen = settingsIn(form);
    onChoose(chosen === null ? undefined : { values: chosen, summary: summaryOf(chosen, offered) });
    onClose();
  };
  return (
    <Dialog title={text.title(title)} isForm onClose={onClose}>
      <Form action={text.use} onSubmit={submit}>
        <SettingFields agentType={agentType} values={values} defaults={defaults} onLoad={setOffered} />
      </Form>
    </Dialog>
  );
}
