import type { JSX } from "preact";
import { useId } from "preact/hooks";
import { type Credential, GatewayError } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { credentialsText as text } from "../texts/credentials.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

interface DialogProps {
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Stores a credential, or another value of one. */
export function CredentialDialog({ credential, onDone, onClose }: DialogProps & { credential: Credential | undefined }): JSX.Element {
  const submit = async ({ name = "", value = "" }: Readonly<Record<string, string>>) => {
    // A new credential must not replace one that somebody else has stored.
    const condition = credential === undefined ? { name, ifNoneMatch: "*" } : { name: credential.name };
    // Forms have Windows line ends.
    const body = { value: value.replaceAll("\r\n", "\n") };
    await requested(() => rest.credentials.write({ ...condition, body })).catch((error: Error) => {
      const { cause } = error;
      throw cause instanceof GatewayError && cause.code === "PRECONDITION_FAILED" ? new Error(text.exists(name)) : error;
    });
    onDone();
  };
  return (
    <Dialog title={credential === undefined ? text.addTitle : text.replaceTitle(credential.name)} isForm onClose={onClose}>
      <Form action={text.save} onSubmit={submit}>
        {credential === undefined && (
          <Field
            label={text.name}
            hint={text.nameHint}
            name="name"
            class="input mono"
            pattern="[A-Za-z_][A-Za-z0-9_]*"
            maxLength={100}
            autoComplete="off"
            autoCapitalize="none"
            spellcheck={false}
          />
        )}
        <ValueField />
      </Form>
    </Dialog>
  );
}

/** A field for a value that may have several lines, such as a private key. The characters are not shown. */
function ValueField(): JSX.Element {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{text.value}</label>
      <textarea
        id={id}
        class="input mono secret"
        name="value"
        required
        rows={2}
        maxLength={16384}
        autoComplete="off"
        autoCapitalize="none"
        spellcheck={false}
        aria-describedby={`${id}-hint`}
      />
      <span id={`${id}-hint`} class="soft">
        {text.valueHint}
      </span>
    </div>
  );
}

export function DeleteCredentialDialog({ credential: { name }, onDone, onClose }: DialogProps & { credential: Credential }): JSX.Element {
  const remove = async () => {
    await requested(() => rest.credentials.delete({ name }));
    onDone();
  };
  return (
    <ConfirmDialog
      title={text.deleteTitle(name)}
      action={text.delete}
      cancel={text.cancel}
      isDangerous
      onConfirm={remove}
      onClose={onClose}
    >
      <p>{text.deleteWhy}</p>
    </ConfirmDialog>
  );
}
