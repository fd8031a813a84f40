import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { WebhookDelivery, WebhookDeliveryState } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { clockTime, duration } from "../page/format.ts";
import { useInterval } from "../page/reloading.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Dot, Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

const STATES: Record<WebhookDeliveryState, string> = {
  pending: "Waiting",
  succeeded: "Accepted",
  failed: "Failed",
  cancelled: "Cancelled",
};

/** Number of deliveries that are shown at first, and maximum number. */
const SHOWN = 20;
const MAX_SHOWN = 200;
/** Time after which the list is read again, in ms. */
const REFRESH_MS = 5000;

const DOTS = { pending: "working", succeeded: "idle", failed: "failed", cancelled: "idle" } as const;

/** What was sent to a webhook, newest first. @param onChanged called when a delivery has a new outcome */
export function Deliveries({ webhookId, onChanged }: { webhookId: string; onChanged: () => void }): JSX.Element {
  const [limit, setLimit] = useState(SHOWN);
  const { value, problem, reload } = useLoaded(async () => (await rest.webhooks.listDeliveries({ webhookId, limit })).body, [limit]);
  useInterval(reload, REFRESH_MS);
  const outcomes = value?.items.map(({ id, state, attempts }) => `${id} ${state} ${attempts.length}`).join();
  useEffect(() => void (outcomes && onChanged()), [outcomes]);
  if (problem !== null) return <Failure message={problem} onRetry={reload} />;
  if (value === null) return <Skeleton lines={3} />;
  if (value.items.length === 0) return <p class="soft">Nothing was sent yet.</p>;
  return (
    <>
      <ul class="deliveries" aria-label="Requests">
        {value.items.map((delivery) => (
          <Delivery key={delivery.id} webhookId={webhookId} delivery={delivery} onSent={reload} />
        ))}
      </ul>
      {value.nextCursor !== null && limit < MAX_SHOWN && (
        <p>
          <Button size="small" onClick={() => setLimit(MAX_SHOWN)}>
            Show more
          </Button>
        </p>
      )}
    </>
  );
}

interface DeliveryProps {
  readonly webhookId: string;
  readonly delivery: WebhookDelivery;
  readonly onSent: () => void;
}

function Delivery({ webhookId, delivery, onSent }: DeliveryProps): JSX.Element {
  const { id: deliveryId, type, state, createdAt, attempts } = delivery;
  const { run, isBusy, problem } = useAction();
  const time = clockTime(Date.parse(createdAt));
  const send = async () => {
    await requested(() => rest.webhooks.redeliver({ webhookId, deliveryId }));
    onSent();
  };
  const { response } = attempts.at(-1) ?? {};
  return (
    <li>
      <Dot state={DOTS[state]} />
      <div>
        <code>{type}</code> <span class="soft">{time}</span>
        <p class={state === "failed" ? "bad" : "soft"}>{deliveryFacts(delivery).join(" · ")}</p>
        {state !== "succeeded" && response !== undefined && (
          <pre class="response" dir="auto">
            {response}
          </pre>
        )}
        <Problem message={problem} />
      </div>
      <Button size="small" aria-label={`Send again: ${type}, ${time}`} disabled={isBusy} onClick={() => run(send)}>
        Send again
      </Button>
    </li>
  );
}

function deliveryFacts({ state, attempts, nextAttemptAt }: WebhookDelivery): string[] {
  const last = attempts.at(-1);
  return [
    STATES[state],
    ...(last === undefined ? [] : [last.error ?? `Status ${last.status ?? 0} after ${duration(last.durationMs)}`]),
    ...(attempts.length < 2 ? [] : [`${attempts.length} attempts`]),
    ...(nextAttemptAt === undefined ? [] : [`next attempt ${clockTime(Date.parse(nextAttemptAt))}`]),
  ];
}
