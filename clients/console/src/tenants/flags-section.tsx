import type { JSX } from "preact";
import type { Flag } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { requested } from "../ui/requested.ts";
import { useDialog } from "../ui/use-dialog.ts";
import { useListed } from "../ui/use-lists.ts";

/** Dialog that is open. Editing without a flag adds one. */
type Task = { readonly name: "edit"; readonly flag?: Flag } | { readonly name: "delete"; readonly flag: Flag };

/** The flags of the gateway. */
export function FlagsSection({ onChanged }: { onChanged: () => void }): JSX.Element {
  const flags = useListed(async () => (await rest.flags.read()).body.flags);
  const { task, show, close, done } = useDialog<Task>(flags.reload);
  /** Replaces one flag, and keeps what other operators have done to the others. */
  const replace = async (before: Flag | undefined, after: Flag | undefined) => {
    await requested(async () => {
      const { body, etag } = await rest.flags.read();
      const others = body.flags.filter(({ name }) => name !== before?.name);
      if (others.some(({ name }) => name === after?.name)) throw new Error("A flag has this name already.");
      await rest.flags.write({ ifMatch: etag ?? "*", body: { flags: after === undefined ? others : [after, ...others] } });
    });
    done();
    onChanged();
  };
  return (
    <>
      <ListSection
        title="Flags"
        description="A flag switches a feature of your clients on for a share of the tenants. Changes apply at once."
        list={flags}
        empty="There are no flags yet."
        searchLabel="Find a flag"
        matches={({ name, description = "" }, search) => containsWords(`${name} ${description}`, search)}
        action={<Button onClick={() => show({ name: "edit" })}>Add a flag</Button>}
      >
        {(flag) => <FlagRow key={flag.name} flag={flag} onTask={show} />}
      </ListSection>
      {task?.name === "edit" && <FlagDialog flag={task.flag} onSave={(flag) => replace(task.flag, flag)} onClose={close} />}
      {task?.name === "delete" && (
        <ConfirmDialog
          title={`Delete ${task.flag.name}?`}
          action="Delete"
          isDangerous
          onConfirm={() => replace(task.flag, undefined)}
          onClose={close}
        >
          <p>The flag is off for all tenants at once.</p>
        </ConfirmDialog>
      )}
    </>
  );
}

function FlagRow({ flag, onTask }: { flag: Flag; onTask: (task: Task) => void }): JSX.Element {
  const { name, percentage, description, onFor, offFor } = flag;
  const facts = [
    `On for ${percentage} % of the tenants`,
    onFor && `always on for ${onFor.join(", ")}`,
    offFor && `always off for ${offFor.join(", ")}`,
  ];
  return (
    <div class="setting job">
      <div class="job-body">
        <p class="job-name">
          <span class="mono breakable">{name}</span>
        </p>
        {description !== undefined && <p dir="auto">{description}</p>}
        <p class="soft facts">{facts.filter((fact) => fact !== undefined).join(" · ")}</p>
      </div>
      <Menu label={`Actions for ${name}`} icon="more">
        <MenuItem onClick={() => onTask({ name: "edit", flag })}>Edit</MenuItem>
        <MenuItem onClick={() => onTask({ name: "delete", flag })}>Delete</MenuItem>
      </Menu>
    </div>
  );
}

interface FlagDialogProps {
  /** The flag to change; undefined to add one. */
  readonly flag: Flag | undefined;
  readonly onSave: (flag: Flag) => Promise<void>;
  readonly onClose: () => void;
}

function FlagDialog({ flag, onSave, onClose }: FlagDialogProps): JSX.Element {
  const idsIn = (list = "") => list.split(/[\s,;]+/).filter((id) => id !== "");
  const submit = ({ name = flag?.name ?? "", percentage, description = "", onFor, offFor }: Readonly<Record<string, string>>) =>
    onSave({ name, percentage: Number(percentage), description: description.trim(), onFor: idsIn(onFor), offFor: idsIn(offFor) });
  const tenants = { hint: "IDs of tenants, separated by spaces.", class: "input mono", required: false, autoComplete: "off" };
  return (
    <Dialog title={flag === undefined ? "Add a flag" : `Edit ${flag.name}`} isForm onClose={onClose}>
      <Form action={flag === undefined ? "Add a flag" : "Save"} onSubmit={submit}>
        {flag === undefined && (
          <Field
            label="Name"
            hint="Use lower-case letters, digits, dots, dashes and underscores, for example new-editor."
            name="name"
            class="input mono"
            maxLength={64}
            pattern="[a-z][a-z0-9._\-]*"
            autoComplete="off"
          />
        )}
        <Field
          label="Share of the tenants, in percent"
          hint="Raising it switches the flag off for nobody."
          name="percentage"
          type="number"
          min={0}
          max={100}
          step="any"
          defaultValue={String(flag?.percentage ?? 0)}
        />
        <Field label="Always on for (optional)" name="onFor" defaultValue={flag?.onFor?.join(" ")} {...tenants} />
        <Field label="Always off for (optional)" name="offFor" defaultValue={flag?.offFor?.join(" ")} {...tenants} />
        <Field
          label="Description (optional)"
          name="description"
          required={false}
          maxLength={2000}
          defaultValue={flag?.description}
          autoComplete="off"
        />
      </Form>
    </Dialog>
  );
}
