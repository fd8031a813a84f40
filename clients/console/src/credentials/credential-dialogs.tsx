import type { JSX } from "preact";
import { GatewayError, type RestClient } from "#sdk";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { LinesField } from "../ui/lines-field.tsx";
import { requested } from "../ui/requested.ts";

interface DialogProps {
  /** The credentials of the tenant, or those of the person. */
  readonly resource: Pick<RestClient["credentials"], "write" | "delete">;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Stores the value of a credential. Without a `name`, it asks for that of a new one. */
export function CredentialDialog({
  resource,
  name: given,
  title,
  onDone,
  onClose,
}: DialogProps & { name: string | undefined; title: string }): JSX.Element {
  const submit = async ({ name = "", value = "" }: Readonly<Record<string, string>>) => {
    // A new credential must not replace one that somebody else has stored.
    const condition = given === undefined ? { name, ifNoneMatch: "*" } : { name: given };
    // Forms have Windows line ends. White space around a single line was copied by mistake.
    const body = { value: value.trim().includes("\n") ? value.replaceAll("\r\n", "\n") : value.trim() };
    await requested(() => resource.write({ ...condition, body })).catch((error: Error) => {
      const { cause } = error;
      throw cause instanceof GatewayError && cause.code === "PRECONDITION_FAILED"
        ? new Error(`There is a credential “${name}” already. Replace its value in the list.`)
        : error;
    });
    onDone();
  };
  return (
    <Dialog title={title} isForm onClose={onClose}>
      <Form action="Save" onSubmit={submit}>
        {given === undefined && (
          <Field
            label="Name"
            hint="For example GITLAB_TOKEN. Only agents that are set up with this name receive it, as an environment variable."
            name="name"
            class="input mono"
            pattern="[A-Za-z_][A-Za-z0-9_]*"
            maxLength={100}
            autoComplete="off"
            autoCapitalize="none"
            spellcheck={false}
          />
        )}
        <LinesField
          label="Value"
          hint="It is stored encrypted, and applies from the next turn."
          name="value"
          class="input mono secret"
          required
          maxLength={16384}
        />
      </Form>
    </Dialog>
  );
}

export function DeleteCredentialDialog({
  resource,
  name,
  effect,
  onDone,
  onClose,
}: DialogProps & { name: string; effect: string }): JSX.Element {
  const remove = async () => {
    await requested(() => resource.delete({ name }));
    onDone();
  };
  return (
    <ConfirmDialog title={`Delete “${name}”?`} action="Delete" isDangerous onConfirm={remove} onClose={onClose}>
      <p>{effect}</p>
    </ConfirmDialog>
  );
}
