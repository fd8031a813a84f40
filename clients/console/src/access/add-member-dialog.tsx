import type { JSX } from "preact";
import type { RoleDefinition } from "#sdk";
import { client } from "../gateway/client.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { RoleField } from "./role-select.tsx";

export interface AddMemberProps {
  /** Roles that the person may give. */
  readonly roles: readonly RoleDefinition[];
  readonly onAdded: () => void;
  readonly onClose: () => void;
}

/** Adds somebody who has an account at the identity provider. */
export function AddMemberDialog({ roles, onAdded, onClose }: AddMemberProps): JSX.Element {
  const add = async ({ userId = "", role = "" }: Readonly<Record<string, string>>) => {
    const isPredefined = roles.some(({ name, predefined }) => name === role && predefined);
    await client.manageMembers({
      action: "add",
      userId: userId.trim(),
      ...(isPredefined ? { role: role as "member" } : { customRole: role }),
    });
    onAdded();
    onClose();
  };
  return (
    <Dialog title="Add a member" onClose={onClose}>
      <Form action="Add" onSubmit={add}>
        <Field
          label="User ID"
          hint="As in the access token (sub). The person signs in at your identity provider."
          name="userId"
          maxLength={255}
          autoComplete="off"
        />
        <RoleField roles={roles} />
      </Form>
    </Dialog>
  );
}
