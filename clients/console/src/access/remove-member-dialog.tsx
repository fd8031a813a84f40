import type { JSX } from "preact";
import type { Member } from "#sdk";
import { client } from "../gateway/client.ts";
import { accessText as text } from "../texts/access.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { useApiKeys } from "../ui/use-lists.ts";

interface RemoveMemberDialogProps {
  readonly member: Member;
  readonly isSelf: boolean;
  /** Number of open invitations that the member has made. */
  readonly invitations: number;
  readonly onRemoved: () => void;
  readonly onClose: () => void;
}

/** Says what ends with a membership, and ends it. */
export function RemoveMemberDialog({ member, isSelf, invitations, onRemoved, onClose }: RemoveMemberDialogProps): JSX.Element {
  const { userId, email } = member;
  const keys = useApiKeys().value?.filter(({ createdBy }) => createdBy === userId).length ?? 0;
  const remove = async () => {
    await client.manageMembers({ action: "remove", userId });
    onRemoved();
  };
  return (
    <ConfirmDialog
      title={isSelf ? text.leaveTitle : text.removeMemberTitle(email ?? userId)}
      action={isSelf ? text.leave : text.remove}
      cancel={text.cancel}
      isDangerous
      onConfirm={remove}
      onClose={onClose}
    >
      <ul class="effects">
        <li>{isSelf ? text.ends.ownConnections : text.ends.connections}</li>
        {keys > 0 && <li>{text.ends.keys(keys)}</li>}
        {invitations > 0 && <li>{text.ends.invitations(invitations)}</li>}
        <li>{isSelf ? text.ends.onlyOthers : text.ends.sessions}</li>
      </ul>
    </ConfirmDialog>
  );
}
