import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { DirectoryRules, GroupRole, Identity, Member, RoleDefinition } from "#sdk";
import { isOwner, successorsOf } from "../access/member-rules.ts";
import { rest } from "../gateway/rest.ts";
import { roleName } from "../page/role-name.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Checkbox, Field, Form } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { Select } from "../ui/select.tsx";
import { memberLabel } from "../ui/use-lists.ts";
import { changeProvider, EMERGENCY_OWNER_HINT, FIELD_NAMES, GROUP_ROLES_HINT, type Provider, SUCCESSOR_HINT } from "./providers.ts";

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
          <Checkbox checked={required} onChange={setRequired}>
            {FIELD_NAMES.required}
          </Checkbox>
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
            hint="Enter this only if the provider needs a scope to send groups."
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

interface GroupFieldsProps {
  readonly rules: readonly GroupRole[];
  readonly roles: readonly RoleDefinition[];
  readonly onChange: (rules: readonly GroupRole[]) => void;
}

/** The ordered list of groups and their roles. */
function GroupFields({ rules, roles, onChange }: GroupFieldsProps): JSX.Element {
  const names = roles.map(({ name }) => name);
  return (
    <fieldset class="group-rules">
      <legend>{FIELD_NAMES.groupRoles}</legend>
      <p class="soft">{GROUP_ROLES_HINT} Name it as the groups claim or SCIM does.</p>
      {rules.map((rule, index) => (
        <div key={index} class="group-rule">
          <input
            class="input"
            required
            aria-label={`Group ${index + 1}`}
            placeholder={FIELD_NAMES.group}
            value={rule.group}
            onInput={({ currentTarget }) => onChange(rules.with(index, { ...rule, group: currentTarget.value }))}
          />
          <Select
            aria-label={`Role of group ${index + 1}`}
            value={rule.role}
            choices={[...new Set([...names, rule.role])].map((name) => [name, roleName(name)])}
            onChange={(role) => onChange(rules.with(index, { ...rule, role }))}
          />
          <Button
            variant="icon"
            aria-label={`Move group ${index + 1} up`}
            disabled={index === 0}
            onClick={() => onChange(rules.toSpliced(index, 1).toSpliced(index - 1, 0, rule))}
          >
            <Icon name="up" />
          </Button>
          <Button variant="icon" aria-label={`Remove group ${index + 1}`} onClick={() => onChange(rules.toSpliced(index, 1))}>
            <Icon name="close" />
          </Button>
        </div>
      ))}
      <Button size="small" onClick={() => onChange([...rules, { group: "", role: "member" }])}>
        <Icon name="plus" size={14} />
        Add a group
      </Button>
    </fieldset>
  );
}
