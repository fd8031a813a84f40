import type { JSX } from "preact";
import type { Agent, SettingValues } from "#sdk";
import { SettingFields, settingsIn } from "../composer/setting-fields.tsx";
import { chosenProject } from "../gateway/repositories.ts";
import { agentSettingsText as text } from "../texts/agent-settings.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Form } from "../ui/form.tsx";

interface TaskSettingsDialogProps {
  readonly agent: Agent;
  readonly values: SettingValues | undefined;
  readonly onChoose: (values: SettingValues | undefined) => void;
  readonly onClose: () => void;
}

/** Chooses the mode, model and options of a new task. */
export function TaskSettingsDialog({ agent: { agentType, title }, values, onChoose, onClose }: TaskSettingsDialogProps): JSX.Element {
  const project = chosenProject.value;
  const defaults = (project?.agentType ?? agentType) === agentType ? project?.settings : undefined;
  const submit = async (form: Readonly<Record<string, string>>) => {
    onChoose(settingsIn(form) ?? undefined);
    onClose();
  };
  return (
    <Dialog title={text.title(title)} isForm onClose={onClose}>
      <Form action={text.use} onSubmit={submit}>
        <SettingFields agentType={agentType} values={values} defaults={defaults} />
      </Form>
    </Dialog>
  );
}
