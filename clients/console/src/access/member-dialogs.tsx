import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { GatewayError, type Holding, type Identity, type InvitationWithToken, type Member, type RoleDefinition } from "#sdk";
import { OneTimeText } from "../content/one-time-text.tsx";
import { client } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { withRecentSignIn } from "../gateway/sign-in/step-up.ts";
import { clockTime, counted } from "../page/format.ts";
import { roleName } from "../page/role-name.ts";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Checkbox, Field, Form, Problem } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Select } from "../ui/select.tsx";
import { SelectField } from "../ui/select-field.tsx";
import { memberLabel, PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { successorsOf } from "./member-rules.ts";

const INVITATION_LIFETIMES: [hours: number, name: string][] = [
  [24, "1 day"],
  [168, "1 week"],
  [720, "30 days"],
];

/** Validity that is chosen at first, in hours. */
const DEFAULT_INVITATION_HOURS = 168;

/** The role that is chosen at first, because most people have it. */
const DEFAULT_ROLE = "member";

/** Effects of a removal, by the kind of what the member holds. */
const HOLDING_EFFECTS: Partial<Record<string, (holdings: number) => string>> = {
  turn: (turns) => `${counted(turns, "running or queued turn is", "running or queued turns are")} stopped.`,
  terminal: (terminals) => `${counted(terminals, "terminal is", "terminals are")} closed.`,
  automation: (automations) => `${counted(automations, "automation is", "automations are")} paused and transferred.`,
  webhook: (webhooks) => `${counted(webhooks, "webhook is", "webhooks are")} disabled and transferred.`,
  apiKey: (keys) =>
    `${counted(keys, "API key is", "API keys are")} deleted, and programs that use ${keys === 1 ? "it" : "them"} stop working.`,
  invitation: (invitations) => `${counted(invitations, "open invitation is", "open invitations are")} withdrawn.`,
  credential: (credentials) => `${counted(credentials, "personal credential is", "personal credentials are")} deleted.`,
  agentSignIn: (signIns) => `${counted(signIns, "sign-in of an agent is", "sign-ins of agents are")} deleted.`,
  mcpConnection: (servers) => `${counted(servers, "connection to an MCP server is", "connections to MCP servers are")} deleted.`,
  application: (applications) => `${counted(applications, "application loses", "applications lose")} access.`,
  integration: (services) => `${counted(services, "integration stays", "integrations stay")} connected. Replace tokens that are theirs.`,
  strangers: (services) => `${counted(services, "integration rejects", "integrations reject")} people who are no members from now on.`,
  autoMerge: (merges) => `${counted(merges, "automatic merge is", "automatic merges are")} turned off.`,
  mcpServer: (servers) => `${counted(servers, "MCP server is", "MCP servers are")} deleted.`,
  hostGrant: (hosts) => `${counted(hosts, "permitted host is", "permitted hosts are")} revoked.`,
  privateSession: (sessions) => `They lose access to ${counted(sessions, "private session")}, even if they join again.`,
  privateRoom: (rooms) => `They lose access to ${counted(rooms, "private room")}, even if they join again.`,
  roomAgents: (rooms) => `The agents of ${counted(rooms, "room")} stop answering.`,
  landing: (landings) => `${counted(landings, "landing needs", "landings need")} the approval of somebody else.`,
};

/** Kinds whose IDs are names. */
const HOLDINGS_NAMED_BY_ID = new Set([
  "credential",
  "agentSignIn",
  "mcpConnection",
  "integration",
  "strangers",
  "privateRoom",
  "roomAgents",
]);
const MAX_HOLDING_NAMES = 5;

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
          hint="Enter the sub claim of their access token. The person signs in at your identity provider."
          name="userId"
          maxLength={255}
          autoComplete="off"
        />
        <RoleField roles={roles} />
      </Form>
    </Dialog>
  );
}

/** Invites somebody by a link, which the gateway emails, or the person hands on. */
export function InviteDialog({ roles, onAdded, onClose }: AddMemberProps): JSX.Element {
  const [invitation, setInvitation] = useState<InvitationWithToken | null>(null);
  const invite = async ({ email = "", role = "", hours = "" }: Readonly<Record<string, string>>) => {
    const address = email.trim();
    const { body } = await requested(() =>
      rest.invitations.create({
        body: { role, expiresInHours: Number(hours), ...(address === "" ? {} : { email: address }) },
      }),
    );
    setInvitation(body);
    onAdded();
  };
  if (invitation !== null) {
    const { link, email, expiresAt, mailed } = invitation;
    const request = email === undefined ? "Send this link to the person." : `No email was sent. Send this link to ${email}.`;
    return (
      <Dialog title="Invitation link" onClose={onClose} isForm>
        <p>
          {mailed ? `The link was emailed to ${email}.` : request} It works once, until {clockTime(Date.parse(expiresAt))}.
        </p>
        <OneTimeText label="Invitation link" content={link} copy="Copy link" />
        <div class="dialog-actions">
          <Button onClick={() => setInvitation(null)}>Invite somebody else</Button>
          <Button onClick={onClose}>Done</Button>
        </div>
      </Dialog>
    );
  }
  return (
    <Dialog title="Invite somebody" onClose={onClose} isForm>
      <Form action="Create the link" onSubmit={invite}>
        <Field
          label="Email address (optional)"
          hint="Only the person with this address can then use the invitation. Without one, the address that they enter is unconfirmed."
          name="email"
          type="email"
          required={false}
          autoComplete="off"
        />
        <RoleField roles={roles} />
        <SelectField
          label="Valid for"
          name="hours"
          value={String(DEFAULT_INVITATION_HOURS)}
          choices={INVITATION_LIFETIMES.map(([hours, name]) => [String(hours), name])}
        />
      </Form>
    </Dialog>
  );
}

/** A field of a form to choose a role, which explains what the role is for. */
function RoleField({ roles }: { roles: readonly RoleDefinition[] }): JSX.Element {
  const [chosen, setChosen] = useState(roles.some(({ name }) => name === DEFAULT_ROLE) ? DEFAULT_ROLE : roles.at(-1)?.name);
  const description = roles.find(({ name }) => name === chosen)?.description;
  return (
    <div class="field">
      <label class="field">
        Role
        <Select name="role" value={chosen} choices={roles.map(({ name }) => [name, roleName(name)])} onChange={setChosen} />
      </label>
      {description && <span class="soft">{description}</span>}
    </div>
  );
}

interface RemoveMemberDialogProps {
  readonly member: Member;
  readonly members: readonly Member[];
  readonly roles: readonly RoleDefinition[];
  /** The person who removes the member. */
  readonly person: Identity;
  readonly onRemoved: () => void;
  readonly onClose: () => void;
}

/** Lists what ends with a membership, and ends it. */
export function RemoveMemberDialog({ member, members, roles, person, onRemoved, onClose }: RemoveMemberDialogProps): JSX.Element {
  const { userId } = member;
  const isSelf = userId === person.userId;
  const holdings = useLoaded(() => Array.fromAsync(rest.members.listHoldings({ userId, limit: PAGE })), [userId]);
  const successors = successorsOf(member, members, roles);
  const [successor, setSuccessor] = useState((successors.find((one) => one.userId === person.userId) ?? successors[0])?.userId);
  const [erases, setErases] = useState(false);
  /** If the erasure fails, another attempt repeats only that. */
  const isRemoved = useRef(false);
  const transfers = successor !== undefined && holdings.value?.some(({ outcome }) => outcome === "transferred") === true;
  const remove = async () => {
    if (erases && !isRemoved.current) await confirmErasure(userId);
    if (!isRemoved.current) await rest.members.delete({ userId, ...(transfers && { successor }) });
    isRemoved.current = true;
    if (erases) await withRecentSignIn(() => rest.members.erase({ userId }));
    onRemoved();
  };
  return (
    <ConfirmDialog
      title={isSelf ? "Leave this tenant?" : `Remove ${memberLabel(member)}?`}
      action={isSelf ? "Leave" : "Remove"}
      isDangerous
      onConfirm={remove}
      onClose={onClose}
    >
      <ul class="effects">
        <li>{isSelf ? "Everything that you have open here closes at once." : "Everything that they have open here closes at once."}</li>
        {[...Map.groupBy(holdings.value ?? [], ({ kind }) => kind)].map(([kind, ofKind]) => (
          <li key={kind}>
            {HOLDING_EFFECTS[kind]?.(ofKind.length) ?? kind} <p class="soft breakable">{holdingNames(ofKind)}</p>
          </li>
        ))}
        <li>{isSelf ? "Only somebody else can let you in again." : "Their sessions and files stay."}</li>
      </ul>
      <Problem message={holdings.problem} />
      {transfers && (
        <SelectField
          label="Who gets the automations and webhooks"
          name="successor"
          value={successor}
          choices={successors.map((one) => [one.userId, memberLabel(one)])}
          onChange={setSuccessor}
        />
      )}
      {!isSelf && (
        <Checkbox checked={erases} onChange={setErases}>
          Also erase their account and personal data. This cannot be undone.
        </Checkbox>
      )}
    </ConfirmDialog>
  );
}

/** Asks for the recent sign-in that an erasure needs, before anything changes. The gateway then rejects erasing a current member. */
async function confirmErasure(userId: string): Promise<void> {
  await withRecentSignIn(() => rest.members.erase({ userId })).catch((error: unknown) => {
    if (!(error instanceof GatewayError) || error.code !== "CONFLICT") throw error;
  });
}

function holdingNames(holdings: readonly Holding[]): string {
  const names = holdings.flatMap(({ kind, id, name }) => name ?? (HOLDINGS_NAMED_BY_ID.has(kind) ? id : []));
  return [...names.slice(0, MAX_HOLDING_NAMES), ...(names.length > MAX_HOLDING_NAMES ? ["…"] : [])].join(", ");
}
