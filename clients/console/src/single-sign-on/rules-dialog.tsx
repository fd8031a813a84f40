import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { DirectoryRules, GroupRole, Identity, Member, RoleDefinition } from "#sdk";
import { isOwner, successorsOf } from "../access/member-rules.ts";
import { rest } from "../gateway/rest.ts";
import { ssoText as text } from "../texts/single-sign-on.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { memberLabel } from "../ui/use-lists.ts";
import { GroupFields } from "./group-fields.tsx";
import { changeProvider, type Provider } from "./providers.ts";

interface RulesDialogProps {
  readonly provider: Provider;
  /** The owner who changes the rules. */
  readonly person: Identity;
  readonly members: readonly Member[];
  readonly roles: readonly RoleDefinition[];
  readonly onClose: () => void;
}

/** Changes all rules of a directory at once, so that a half-edited list of groups changes nobody's role. */
export function RulesDialog({ provider, person, members, roles, onClose }: RulesDialogProps): JSX.Element {
  const { name, company, etag, directory } = provider;
  const [required, setRequired] = useState(directory.required ?? false);
  const [chosenOwner, setChosenOwner] = useState(directory.emergencyOwner ?? "");
  const [successor, setSuccessor] = useState(directory.successor ?? "");
  const [groups, setGroups] = useState<readonly GroupRole[]>(directory.groupRoles ?? []);
  const emergencyOwner = chosenOwner || (required ? person.userId : "");
  const owners = choicesOf(members.filter(isOwner));
  const save = async ({ maxAgeMinutes, groupsClaim, groupsScope }: Readonly<Record<string, string>>) => {
    const body: DirectoryRules = {
      ...(required && { required }),
      ...(emergencyOwner && { emergencyOwner }),
      ...(maxAgeMinutes && { maxAgeMinutes: Number(maxAgeMinutes) }),
      ...(groups.length > 0 && { groupRoles: groups.map(({ group, role }) => ({ group: group.trim(), role })) }),
      ...(groupsClaim && { groupsClaim: groupsClaim.trim() }),
      ...(groupsScope && { groupsScope: groupsScope.trim() }),
      ...(successor && { successor }),
    };
    await changeProvider(() => rest.directories.write({ name, ifMatch: etag, body }));
    onClose();
  };
  return (
    <Dialog title={text.rulesOf(company)} class="large" isForm onClose={onClose}>
      <Form action={text.save} onSubmit={save}>
        <div>
          <label class="check">
            <input type="checkbox" checked={required} onChange={({ currentTarget }) => setRequired(currentTarget.checked)} />
            {text.fields.required}
          </label>
          <p class="soft">{text.requiredWhy}</p>
        </div>
        <div class="field">
          <Choice
            label={text.fields.emergencyOwner}
            value={emergencyOwner}
            choices={required ? owners : [["", text.nobody], ...owners]}
            onChange={setChosenOwner}
          />
          <p class="soft">{text.emergencyWhy}</p>
          {required && emergencyOwner !== person.userId && <p role="status">{text.signsYouOut}</p>}
        </div>
        <Field
          label={text.fields.maxAgeMinutes}
          hint={text.maxAgeWhy}
          name="maxAgeMinutes"
          type="number"
          required={false}
          defaultValue={directory.maxAgeMinutes?.toString()}
        />
        <GroupFields rules={groups} roles={roles} onChange={setGroups} />
        <details>
          <summary>{text.claimAndScope}</summary>
          <Field
            label={text.fields.groupsClaim}
            name="groupsClaim"
            placeholder="groups"
            autocapitalize="off"
            required={false}
            defaultValue={directory.groupsClaim}
          />
          <Field
            label={text.fields.groupsScope}
            hint={text.scopeHint}
            name="groupsScope"
            autocapitalize="off"
            required={false}
            defaultValue={directory.groupsScope}
          />
        </details>
        <div class="field">
          <Choice
            label={text.fields.successor}
            value={successor}
            choices={[["", text.firstOwner], ...choicesOf(successorsOf(null, members, roles))]}
            onChange={setSuccessor}
          />
          <p class="soft">{text.successorWhy}</p>
        </div>
      </Form>
    </Dialog>
  );
}

function choicesOf(members: readonly Member[]): (readonly [userId: string, name: string])[] {
  return members.map((member) => [member.userId, memberLabel(member)] as const).sort(([, one], [, other]) => one.localeCompare(other));
}
