import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { DirectoryRules, GroupRole, Identity, Member, RoleDefinition } from "#sdk";
import { isOwner, successorsOf } from "../access/member-rules.ts";
import { rest } from "../gateway/rest.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { memberLabel } from "../ui/use-lists.ts";
import { GroupFields } from "./group-fields.tsx";
import { changeProvider, EMERGENCY_OWNER_HINT, FIELD_NAMES, type Provider, SUCCESSOR_HINT } from "./providers.ts";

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
  const owners = memberChoices(members.filter(isOwner));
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
    <Dialog title={`Directory of ${company}`} class="large" isForm onClose={onClose}>
      <Form action="Save" onSubmit={save}>
        <div>
          <label class="check">
            <input type="checkbox" checked={required} onChange={({ currentTarget }) => setRequired(currentTarget.checked)} />
            {FIELD_NAMES.required}
          </label>
          <p class="soft">No other sign-in opens this tenant. API keys keep working.</p>
        </div>
        <div class="field">
          <Choice
            label={FIELD_NAMES.emergencyOwner}
            value={emergencyOwner}
            choices={required ? owners : [["", "Nobody"], ...owners]}
            onChange={setChosenOwner}
          />
          <p class="soft">{EMERGENCY_OWNER_HINT}</p>
          {required && emergencyOwner !== person.userId && (
            <p role="status">You are not the emergency owner, so you will need single sign-on too.</p>
          )}
        </div>
        <Field
          label={FIELD_NAMES.maxAgeMinutes}
          hint="In minutes. If empty, a single sign-on ends after 30 days."
          name="maxAgeMinutes"
          type="number"
          required={false}
          defaultValue={directory.maxAgeMinutes?.toString()}
        />
        <GroupFields rules={groups} roles={roles} onChange={setGroups} />
        <details>
          <summary>Claim and scope</summary>
          <Field
            label={FIELD_NAMES.groupsClaim}
            name="groupsClaim"
            placeholder="groups"
            autocapitalize="off"
            required={false}
            defaultValue={directory.groupsClaim}
          />
          <Field
            label={FIELD_NAMES.groupsScope}
            hint="Only if the provider needs a scope to send groups."
            name="groupsScope"
            autocapitalize="off"
            required={false}
            defaultValue={directory.groupsScope}
          />
        </details>
        <div class="field">
          <Choice
            label={FIELD_NAMES.successor}
            value={successor}
            choices={[["", "The owner who joined first"], ...memberChoices(successorsOf(null, members, roles))]}
            onChange={setSuccessor}
          />
          <p class="soft">{SUCCESSOR_HINT}</p>
        </div>
      </Form>
    </Dialog>
  );
}

function memberChoices(members: readonly Member[]): (readonly [userId: string, name: string])[] {
  return members.map((member) => [member.userId, memberLabel(member)] as const).sort(([, one], [, other]) => one.localeCompare(other));
}
