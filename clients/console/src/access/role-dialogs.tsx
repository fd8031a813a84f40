import type { JSX } from "preact";
import { GatewayError, type Permission, type RoleDefinition } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { chosenPermissions, PermissionChoice } from "./permission-choice.tsx";

interface RoleDialogProps {
  /** The role to change; undefined to create one. */
  readonly role: RoleDefinition | undefined;
  /** Permissions that the person has. */
  readonly offered: readonly Permission[];
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Creates a custom role, or changes one. */
export function RoleDialog({ role, offered, onDone, onClose }: RoleDialogProps): JSX.Element {
  const submit = async ({ name = "", description = "" }: Readonly<Record<string, string>>, data: FormData) => {
    const body = { description: description.trim(), permissions: chosenPermissions(data) };
    // A new role must not replace one that somebody else has created.
    const condition =
      role === undefined
        ? { name, ifNoneMatch: "*" }
        : { name: role.name, ...(await ifUnchanged(role, rest.roles.read({ name: role.name }), body)) };
    await requested(() => rest.roles.write({ ...condition, body })).catch((error: Error) => {
      const { cause } = error;
      const exists = role === undefined && cause instanceof GatewayError && cause.code === "PRECONDITION_FAILED";
      throw exists ? new Error(`There is a role “${name}” already.`) : error;
    });
    onDone();
  };
  return (
    <Dialog title={role === undefined ? "New role" : `Edit the role “${role.name}”`} class="large" isForm onClose={onClose}>
      <Form action={role === undefined ? "Create a role" : "Save"} onSubmit={submit}>
        {role === undefined && (
          <Field
            label="Name"
            hint="Lowercase letters, digits, “-” and “_”."
            name="name"
            pattern="[a-z][a-z0-9_\-]*"
            maxLength={64}
            autoComplete="off"
            autoCapitalize="none"
          />
        )}
        <Field
          label="Description (optional)"
          name="description"
          maxLength={2000}
          required={false}
          defaultValue={role?.description}
          autoComplete="off"
        />
        <PermissionChoice offered={offered} chosen={role?.permissions ?? []} />
      </Form>
    </Dialog>
  );
}

export function DeleteRoleDialog({
  role,
  onDone,
  onClose,
}: {
  role: RoleDefinition;
  onDone: () => void;
  onClose: () => void;
}): JSX.Element {
  const remove = async () => {
    await requested(() => rest.roles.delete({ name: role.name }));
    onDone();
  };
  return (
    <ConfirmDialog title={`Delete the role “${role.name}”?`} action="Delete" isDangerous onConfirm={remove} onClose={onClose}>
      <p>Nobody has it. This cannot be undone.</p>
    </ConfirmDialog>
  );
}
