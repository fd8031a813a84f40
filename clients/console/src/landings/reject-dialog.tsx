import type { JSX } from "preact";
import { useId } from "preact/hooks";
import { rest } from "../gateway/rest.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Form } from "../ui/form.tsx";

/** Asks for the comment with which the agent repeats a held repair. */
export function RejectDialog({ onClose, ...key }: { sessionId: string; landingId: string; onClose: () => void }): JSX.Element {
  const id = useId();
  return (
    <Dialog title="Reject the repair" isForm onClose={onClose}>
      <Form
        action="Reject and try again"
        onSubmit={({ comment = "" }) => rest.landings.reject({ ...key, body: { comment } }).then(onClose)}
      >
        <p class="soft">The repair is undone, and the agent tries again from the approved work.</p>
        <div class="field">
          <label for={id}>What should the agent do instead?</label>
          <textarea id={id} name="comment" class="input" rows={4} dir="auto" required autoFocus />
        </div>
      </Form>
    </Dialog>
  );
}
