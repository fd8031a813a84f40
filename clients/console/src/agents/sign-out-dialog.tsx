import type { JSX } from "preact";
import { rest } from "../gateway/rest.ts";
import { agentsText as text } from "../texts/agents.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { requested } from "../ui/requested.ts";
import type { SignInDialogProps } from "./sign-in-dialog.tsx";

/** Deletes the stored sign-in of an agent, after a confirmation. */
export function SignOutDialog({ agent: { agentType, title }, isPersonal = false, onClose }: SignInDialogProps): JSX.Element {
  const signOut = async () => {
    await requested(() => (isPersonal ? rest.personalSignedInAgents : rest.signedInAgents).delete({ agentType }));
    onClose();
  };
  return (
    <ConfirmDialog
      title={text.signOutTitle(title)}
      action={text.signOut}
      cancel={text.cancel}
      isDangerous
      onConfirm={signOut}
      onClose={onClose}
    >
      <p>{text.signOutWhy}</p>
    </ConfirmDialog>
  );
}
