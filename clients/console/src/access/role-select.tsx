import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { RoleDefinition } from "#sdk";
import { roleName } from "../ui/role-name.ts";

/** The role that is chosen at first, because most people have it. */
const DEFAULT_ROLE = "member";

/** A field of a form to choose a role, which says what the role is for. */
export function RoleField({ roles }: { roles: readonly RoleDefinition[] }): JSX.Element {
  const [chosen, setChosen] = useState(roles.some(({ name }) => name === DEFAULT_ROLE) ? DEFAULT_ROLE : roles.at(-1)?.name);
  const description = roles.find(({ name }) => name === chosen)?.description;
  return (
    <div class="field">
      <label class="field">
        Role
        <select class="input" name="role" value={chosen} onChange={({ currentTarget }) => setChosen(currentTarget.value)}>
          {roles.map(({ name }) => (
            <option key={name} value={name}>
              {roleName(name)}
            </option>
          ))}
        </select>
      </label>
      {description && <span class="soft">{description}</span>}
    </div>
  );
}
