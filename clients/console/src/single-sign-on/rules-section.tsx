import type { JSX } from "preact";
import type { Member, RoleDefinition } from "#sdk";
import { isOwner, successorsOf } from "../access/member-rules.ts";
import { number } from "../page/format.ts";
import { Row } from "../settings/row.tsx";
import { Button } from "../ui/button.tsx";
import { roleName } from "../ui/role-name.ts";
import { memberLabel } from "../ui/use-lists.ts";
import type { Provider } from "./providers.ts";
import { EMERGENCY_OWNER_HINT, FIELD_NAMES, GROUP_ROLES_HINT, SUCCESSOR_HINT } from "./providers.ts";

interface RulesSectionProps {
  readonly provider: Provider;
  /** Empty while they load or if the person may not list them, like `roles`. */
  readonly members: readonly Member[];
  readonly roles: readonly RoleDefinition[];
  readonly mayChange: boolean;
  readonly onEdit: () => void;
}

/** The rules of a directory as they apply now. */
export function RulesSection({ provider, members, roles, mayChange, onEdit }: RulesSectionProps): JSX.Element {
  const { required, emergencyOwner, maxAgeMinutes, groupRoles = [], successor } = provider.directory;
  const nameAmong = (eligible: readonly Member[], userId: string) => {
    const member = eligible.find((one) => one.userId === userId);
    if (member !== undefined) return memberLabel(member);
    return eligible.length > 0 ? "The owner who joined first" : userId;
  };
  return (
    <section>
      <header class="list-header">
        <h2 class="breakable">Directory of {provider.company}</h2>
        {mayChange && <Button onClick={onEdit}>Edit rules</Button>}
      </header>
      <p class="soft">
        {mayChange ? "Changes apply at once, also to people who are signed in." : "Only an owner can change the directory."}
      </p>
      <div class="card rows directory-rules">
        <Row name={FIELD_NAMES.required}>
          <span>{required ? "Yes" : "No"}</span>
        </Row>
        <Row name={FIELD_NAMES.emergencyOwner} description={EMERGENCY_OWNER_HINT}>
          <span>{emergencyOwner === undefined ? "Nobody" : nameAmong(members.filter(isOwner), emergencyOwner)}</span>
        </Row>
        <Row name={FIELD_NAMES.maxAgeMinutes}>
          <span>
            {maxAgeMinutes === undefined
              ? "30 days for single sign-on"
              : maxAgeMinutes % 60 === 0
                ? `${number(maxAgeMinutes / 60)} h`
                : `${number(maxAgeMinutes)} min`}
          </span>
        </Row>
        <Row name={FIELD_NAMES.groupRoles} description={GROUP_ROLES_HINT}>
          <div>
            {groupRoles.length === 0 && "None"}
            {groupRoles.map(({ group, role }, index) => (
              <div key={index}>
                <bdi>{group}</bdi>: {roleName(role)}
              </div>
            ))}
          </div>
        </Row>
        <Row name={FIELD_NAMES.successor} description={SUCCESSOR_HINT}>
          <span>{successor === undefined ? "The owner who joined first" : nameAmong(successorsOf(null, members, roles), successor)}</span>
        </Row>
      </div>
    </section>
  );
}
