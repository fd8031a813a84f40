import type { JSX } from "preact";
import type { Member, RoleDefinition } from "#sdk";
import { isOwner, successorsOf } from "../access/member-rules.ts";
import { Row } from "../settings/row.tsx";
import { roleName } from "../texts/en.ts";
import { ssoText as text } from "../texts/single-sign-on.ts";
import { memberLabel } from "../ui/use-lists.ts";
import type { Provider } from "./providers.ts";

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
    return eligible.length > 0 ? text.firstOwner : userId;
  };
  return (
    <section>
      <header class="list-header">
        <h2 class="breakable">{text.rulesOf(provider.company)}</h2>
        {mayChange && (
          <button type="button" class="button" onClick={onEdit}>
            {text.editRules}
          </button>
        )}
      </header>
      <p class="soft">{mayChange ? text.rulesWhy : text.onlyOwners}</p>
      <div class="card rows directory-rules">
        <Row name={text.fields.required}>
          <span>{required ? text.yes : text.no}</span>
        </Row>
        <Row name={text.fields.emergencyOwner} description={text.emergencyWhy}>
          <span>{emergencyOwner === undefined ? text.nobody : nameAmong(members.filter(isOwner), emergencyOwner)}</span>
        </Row>
        <Row name={text.fields.maxAgeMinutes}>
          <span>{maxAgeMinutes === undefined ? text.defaultAge : text.age(maxAgeMinutes)}</span>
        </Row>
        <Row name={text.fields.groupRoles} description={text.groupsWhy}>
          <div>
            {groupRoles.length === 0 && text.noGroups}
            {groupRoles.map(({ group, role }, index) => (
              <div key={index}>
                <bdi>{group}</bdi>: {roleName(role)}
              </div>
            ))}
          </div>
        </Row>
        <Row name={text.fields.successor} description={text.successorWhy}>
          <span>{successor === undefined ? text.firstOwner : nameAmong(successorsOf(null, members, roles), successor)}</span>
        </Row>
      </div>
    </section>
  );
}
