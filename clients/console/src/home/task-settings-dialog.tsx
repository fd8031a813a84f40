import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { SettingFields, settingsIn } from "../composer/setting-fields.tsx";
import { keepOffer, projectDefaults, taskSettings } from "../composer/task-choices.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Form } from "../ui/form.tsx";

interface TaskSettingsDialogProps {
  readonly agent: Agent;
  readonly onClose: () => void;
}

/** Chooses the mode, model and options of a new task. */
export function TaskSettingsDialog({ agent: { agentType, title }, onClose }: TaskSettingsDialogProps): JSX.Element {
  const submit = async (form: Readonly<Record<string, string>>) => {
    taskSettings.set(agentType, settingsIn(form) ?? undefined);
    onClose();
  };
  return (
    <Dialog title={`Settings of ${title}`} isForm onClose={onClose}>
      <Form action="Use these settings" onSubmit={submit}>
        <SettingFields
          agentType={agentType}
          values={taskSettings.all.value.get(agentType)}
          defaults={projectDefaults(agentType)}
          hasNote
          onLoad={(offered) => keepOffer(agentType, offered)}
        />
      </Form>
    </Dialog>
  );
}
