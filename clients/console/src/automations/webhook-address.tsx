import type { JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

interface WebhookAddressProps {
  readonly automationId: string;
  readonly url: string;
  readonly onChanged: () => void;
}

/** The address that a service has to call. */
export function WebhookAddress({ automationId, url, onChanged }: WebhookAddressProps): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const replace = async () => {
    await requested(() => rest.automations.rotateUrl({ automationId }));
    onChanged();
  };
  return (
    <section>
      <h2>Address for the service</h2>
      <p class="soft">Enter it at the service that should start the automation. It contains a secret.</p>
      <div class="webhook-address">
        <input
          class="input mono"
          aria-label="Address for the service"
          readOnly
          value={url}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
        <CopyButton content={url} label="Copy" variant="normal" />
        <Button disabled={isBusy} onClick={() => run(replace)}>
          Replace the address
        </Button>
      </div>
      <Problem message={problem} />
    </section>
  );
}
