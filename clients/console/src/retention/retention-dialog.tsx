import type { JSX } from "preact";
import type { RetentionPolicy } from "#sdk";
import { policyText, previewRetention, previewText } from "../../../shared/retention.ts";
import { rest } from "../gateway/rest.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Problem } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

interface RetentionDialogProps {
  readonly policy: RetentionPolicy;
  /** Absent for the policy of the tenant. */
  readonly automationId?: string;
  readonly onSave: () => Promise<void>;
  readonly onClose: () => void;
}

/** Shows what a policy would archive and delete, before it can be saved. */
export function RetentionDialog({ policy, automationId, onSave, onClose }: RetentionDialogProps): JSX.Element {
  const { value: preview, problem } = useLoaded(() => requested(() => previewRetention(rest, policy, automationId)), []);
  return (
    <ConfirmDialog
      title="Save this retention policy?"
      action="Save"
      isDangerous={policy.deleteAfterDays !== undefined}
      isDisabled={preview === null}
      onConfirm={onSave}
      onClose={onClose}
    >
      <p>{policyText(policy)}</p>
      <Problem message={problem} />
      {preview === null ? problem === null && <Skeleton lines={3} /> : <p role="status">{previewText(preview)}</p>}
      {preview !== null && preview.sessions.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard has to scroll it
        <div class="card rows" tabIndex={0} style={{ maxHeight: "min(300px, 35dvh)", overflowY: "auto" }}>
          {preview.sessions.map(({ id, name, action, lastUsedAt }) => (
            <div key={id} class="setting">
              <div>
                <span class="breakable" dir="auto">
                  {name}
                </span>
                <p class="soft">{ago(Date.parse(lastUsedAt), now.value)}</p>
              </div>
              <span class={action === "delete" ? "bad" : "soft"}>To {action}</span>
            </div>
          ))}
        </div>
      )}
    </ConfirmDialog>
  );
}
