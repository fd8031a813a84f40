import type { JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";
import { rest } from "../gateway/rest.ts";
import { automationsText as text } from "../texts/automations.ts";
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
      <h2>{text.webhookUrl}</h2>
      <p class="soft">{text.webhookUrlWhy}</p>
      <div class="webhook-address">
        <input
          class="input mono"
          aria-label={text.webhookUrl}
          readOnly
          value={url}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
        <CopyButton content={url} label={text.copy} class="button" />
        <button type="button" class="button" disabled={isBusy} onClick={() => run(replace)}>
          {text.rotateUrl}
        </button>
      </div>
      <Problem message={problem} />
    </section>
  );
}
