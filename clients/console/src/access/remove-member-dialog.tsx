import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Holding, Identity, Member, RoleDefinition } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { withRecentSignIn } from "../gateway/step-up.ts";
import { counted } from "../page/format.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Problem } from "../ui/form.tsx";
import { SelectField } from "../ui/select-field.tsx";
import { all, memberLabel, PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { successorsOf } from "./member-rules.ts";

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
  integration: (services) => `${counted(services, "integration stays", "integrations stay")} connected. Replace tokens that are theirs.`,
  strangers: (services) => `${counted(services, "integration rejects", "integrations reject")} people who are no members from now on.`,
  roomAgents: (rooms) => `The agents of ${counted(rooms, "room")} stop answering.`,
};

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
  const holdings = useLoaded(() => all(rest.members.listHoldings({ userId, limit: PAGE })), [userId]);
  const successors = successorsOf(member, members, roles);
  const [successor, setSuccessor] = useState((successors.find((one) => one.userId === person.userId) ?? successors[0])?.userId);
  const [erases, setErases] = useState(false);
  /** If the erasure fails, another attempt repeats only that. */
  const isRemoved = useRef(false);
  const transfers = successor !== undefined && holdings.value?.some(({ outcome }) => outcome === "transferred") === true;
  const remove = async () => {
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
      <Problem message={holdings.problem?.message ?? null} />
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
        <label class="check">
          <input type="checkbox" checked={erases} onChange={({ currentTarget }) => setErases(currentTarget.checked)} /> Also erase their
          account and personal data. This cannot be undone.
        </label>
      )}
    </ConfirmDialog>
  );
}

/** Kinds whose IDs are names. */
const HOLDINGS_NAMED_BY_ID = new Set(["credential", "agentSignIn", "integration", "strangers", "roomAgents"]);
const MAX_HOLDING_NAMES = 5;

function holdingNames(holdings: readonly Holding[]): string {
  const names = holdings.flatMap(({ kind, id, name }) => name ?? (HOLDINGS_NAMED_BY_ID.has(kind) ? id : []));
  return [...names.slice(0, MAX_HOLDING_NAMES), ...(names.length > MAX_HOLDING_NAMES ? ["…"] : [])].join(", ");
}
