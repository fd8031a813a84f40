import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Holding, Identity, Member, RoleDefinition } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { withRecentSignIn } from "../gateway/step-up.ts";
import { accessText as text } from "../texts/access.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Problem } from "../ui/form.tsx";
import { SelectField } from "../ui/select-field.tsx";
import { all, memberLabel, PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { successorsOf } from "./member-rules.ts";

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
      title={isSelf ? text.leaveTitle : text.removeMemberTitle(memberLabel(member))}
      action={isSelf ? text.leave : text.remove}
      cancel={text.cancel}
      isDangerous
      onConfirm={remove}
      onClose={onClose}
    >
      <ul class="effects">
        <li>{isSelf ? text.ends.ownConnections : text.ends.connections}</li>
        {[...Map.groupBy(holdings.value ?? [], ({ kind }) => kind)].map(([kind, ofKind]) => (
          <li key={kind}>
            {text.holdings[kind]?.(ofKind.length) ?? kind} <p class="soft breakable">{namesOf(ofKind)}</p>
          </li>
        ))}
        <li>{isSelf ? text.ends.onlyOthers : text.ends.sessions}</li>
      </ul>
      <Problem message={holdings.problem?.message ?? null} />
      {transfers && (
        <SelectField
          label={text.successor}
          name="successor"
          value={successor}
          choices={successors.map((one) => [one.userId, memberLabel(one)])}
          onChange={setSuccessor}
        />
      )}
      {!isSelf && (
        <label class="check">
          <input type="checkbox" checked={erases} onChange={({ currentTarget }) => setErases(currentTarget.checked)} /> {text.erase}
        </label>
      )}
    </ConfirmDialog>
  );
}

/** Kinds whose IDs are names. */
const NAMED_BY_ID = new Set(["credential", "agentSignIn", "integration", "strangers", "roomAgents"]);
const MAX_NAMES = 5;

function namesOf(holdings: readonly Holding[]): string {
  const names = holdings.flatMap(({ kind, id, name }) => name ?? (NAMED_BY_ID.has(kind) ? id : []));
  return [...names.slice(0, MAX_NAMES), ...(names.length > MAX_NAMES ? ["…"] : [])].join(", ");
}
