import "../styles/single-sign-on.css";
import { Fragment, type JSX } from "preact";
import type { Identity, Member, RoleDefinition } from "#sdk";
import { invitableRoles, isOwner, successorsOf } from "../access/member-rules.ts";
import { identity } from "../gateway/client.ts";
import { hasAccounts } from "../gateway/sign-in/authorization.ts";
import { number } from "../page/format.ts";
import { roleName } from "../page/role-name.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { Row } from "../ui/row.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { memberLabel, useMembers, useRoles } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { ConnectionSection } from "./connection-section.tsx";
import { DeleteProviderDialog, ProviderDialog } from "./provider-dialogs.tsx";
import { EMERGENCY_OWNER_HINT, FIELD_NAMES, GROUP_ROLES_HINT, loadProviders, type Provider, SUCCESSOR_HINT } from "./providers.ts";
import { RulesDialog } from "./rules-dialog.tsx";

/** The open dialog, with the provider as it was when the dialog opened. Without one, the person adds it. */
type Task = { readonly name: "edit"; readonly provider?: Provider } | { readonly name: "rules" | "delete"; readonly provider: Provider };

/** The tenant's single sign-on providers, and the directory behind each. */
export function SingleSignOnPage(): JSX.Element {
  const person = identity.value;
  return <SettingsFrame>{person !== null && <Providers person={person} />}</SettingsFrame>;
}

function Providers({ person }: { person: Identity }): JSX.Element {
  // Not `useListed`, which would load them again for each member that a directory creates.
  const providers = useLoaded(loadProviders, []);
  const members = useMembers();
  const roles = useRoles();
  const { task, show, done } = useDialog<Task>(providers.reload);
  const failed = [members, roles].find(({ problem }) => problem !== null);
  return (
    <>
      {failed?.problem && <Failure message={failed.problem} onRetry={failed.reload} />}
      <ListSection
        title="Single sign-on"
        description="People sign in through your company's OpenID Connect provider, such as Entra, Okta or Keycloak."
        list={providers}
        empty={hasAccounts ? "No provider is set up." : "Single sign-on needs built-in accounts, which this gateway does not use."}
        action={
          hasAccounts && (
            <Button variant="primary" disabled={providers.value === null} onClick={() => show({ name: "edit" })}>
              Add a provider
            </Button>
          )
        }
      >
        {(provider) => <ProviderRow key={provider.name} provider={provider} tenantId={person.tenantId} onTask={show} />}
      </ListSection>
      {providers.value?.map((provider) => (
        <Fragment key={provider.name}>
          <RulesSection
            provider={provider}
            members={members.value ?? []}
            roles={roles.value ?? []}
            mayChange={isOwner(person)}
            onEdit={() => show({ name: "rules", provider })}
          />
          <ConnectionSection provider={provider} mayChange={isOwner(person)} onChanged={providers.reload} />
        </Fragment>
      ))}
      {task?.name === "edit" && roles.value !== null && (
        <ProviderDialog provider={task.provider} tenantId={person.tenantId} roles={invitableRoles(person, roles.value)} onClose={done} />
      )}
      {task?.name === "rules" && members.value !== null && roles.value !== null && (
        <RulesDialog provider={task.provider} person={person} members={members.value} roles={roles.value} onClose={done} />
      )}
      {task?.name === "delete" && <DeleteProviderDialog provider={task.provider} onClose={done} />}
    </>
  );
}

function ProviderRow({ provider, tenantId, onTask }: { provider: Provider; tenantId: string; onTask: (task: Task) => void }): JSX.Element {
  const { company, issuer, domains, role } = provider;
  return (
    <div class="setting">
      <div class="breakable">
        <span dir="auto">{company}</span>
        <p class="soft">{issuer}</p>
        {domains.length > 0 ? (
          <p class="soft">
            People of {domains.join(", ")} {role === undefined ? "need an invitation" : `join as ${roleName(role)}`}.
          </p>
        ) : (
          <p class="bad">
            Nobody can sign in here until an operator confirms your email domain:{" "}
            <code>diminuendo operator domains confirm DOMAIN --tenant {tenantId}</code>
          </p>
        )}
      </div>
      <Menu label={`Actions for ${company}`} icon="more">
        <MenuItem onClick={() => onTask({ name: "edit", provider })}>Edit</MenuItem>
        <MenuItem onClick={() => onTask({ name: "delete", provider })}>Delete</MenuItem>
      </Menu>
    </div>
  );
}

interface RulesSectionProps {
  readonly provider: Provider;
  /** Empty while they load or if the person may not list them, like `roles`. */
  readonly members: readonly Member[];
  readonly roles: readonly RoleDefinition[];
  readonly mayChange: boolean;
  readonly onEdit: () => void;
}

/** The rules of a directory as they apply now. */
function RulesSection({ provider, members, roles, mayChange, onEdit }: RulesSectionProps): JSX.Element {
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
