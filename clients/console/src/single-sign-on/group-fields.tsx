import type { JSX } from "preact";
import type { GroupRole, RoleDefinition } from "#sdk";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { roleName } from "../ui/role-name.ts";
import { FIELD_NAMES, GROUP_ROLES_HINT } from "./providers.ts";

interface GroupFieldsProps {
  readonly rules: readonly GroupRole[];
  readonly roles: readonly RoleDefinition[];
  readonly onChange: (rules: readonly GroupRole[]) => void;
}

/** The ordered list of groups and their roles. */
export function GroupFields({ rules, roles, onChange }: GroupFieldsProps): JSX.Element {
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
          <select
            class="input"
            aria-label={`Role of group ${index + 1}`}
            value={rule.role}
            onChange={({ currentTarget }) => onChange(rules.with(index, { ...rule, role: currentTarget.value }))}
          >
            {[...new Set([...names, rule.role])].map((name) => (
              <option key={name} value={name}>
                {roleName(name)}
              </option>
            ))}
          </select>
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
