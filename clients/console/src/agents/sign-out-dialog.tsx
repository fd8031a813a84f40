import type { JSX } from "preact";
import { rest } from "../gateway/rest.ts";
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
    <ConfirmDialog title={`Sign out of “${title}”?`} action="Sign out" isDangerous onConfirm={signOut} onClose={onClose}>
      <p>The gateway deletes the sign-in, and sessions lose it with their next turn. To revoke it, use your account at the provider.</p>
    </ConfirmDialog>
  );
}
