import type { JSX } from "preact";
import { useId } from "preact/hooks";
import type { Landing } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Form } from "../ui/form.tsx";

/** Asks for the comment with which the agent repeats a held repair, or continues work that is approved in advance. */
export function RejectDialog({ landing, onClose }: { landing: Landing; onClose: () => void }): JSX.Element {
  const { sessionId, id: landingId, isApprovedInAdvance } = landing;
  const [title, action, effect] = isApprovedInAdvance
    ? [
        "Ask for changes",
        "Send to the agent",
        "Nothing is undone. The agent continues from the present files, and the landing checks them again.",
      ]
    : ["Reject the repair", "Reject and try again", "The repair is undone, and the agent tries again from the approved work."];
  const id = useId();
  return (
    <Dialog title={title} isForm onClose={onClose}>
      <Form
        action={action}
        onSubmit={({ comment = "" }) => rest.landings.reject({ sessionId, landingId, body: { comment } }).then(onClose)}
      >
        <p class="soft">{effect}</p>
        <div class="field">
          <label for={id}>What should the agent do instead?</label>
          <textarea id={id} name="comment" class="input" rows={4} dir="auto" required autoFocus />
        </div>
      </Form>
    </Dialog>
  );
}
