import { useEffect, useState } from "preact/hooks";
import { RestClient } from "#sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { TaskOptions } from "../composer/start-task.ts";
import { taskSettings } from "../composer/task-choices.ts";
import { connectionOptions } from "../gateway/client.ts";
import { chosenRepository } from "../gateway/repositories.ts";
import { messageOf } from "../page/drafts.ts";
import { recoveries } from "../page/reloading.ts";
import { choice, offered } from "../repositories/source-choice.ts";

interface TaskPreparationProps {
  /** Name of the draft of the task. */
  readonly draft: string;
  readonly optionsOf: (prompt: string) => Promise<TaskOptions>;
}

/** Time of writing after which a task is prepared, in ms. One that is pasted and sent at once would gain nothing. */
const DELAY_MS = 500;
/** Time after which typing renews a preparation, in ms. */
const RENEW_MS = LIMITS.preparedSessionLifetime / 6;

/** Its requests outlast a tab that is closed. */
const { preparedSession } = new RestClient({
  ...connectionOptions,
  maxRetries: 0,
  fetch: (url, init) => fetch(url, { ...init, keepalive: true }),
});

/** The options that the gateway has received last, as JSON, and when. Null if it prepares nothing for this tab. */
let sent: { readonly options: string; readonly time: number } | null = null;
/** Keeps the requests in order. Failures are not shown, because sending the task reports them. */
let requests: Promise<unknown> = Promise.resolve();

/** Has the gateway prepare the session while the person writes its task. A draft from an earlier visit counts once it is changed. */
export function TaskPreparation({ draft: name, optionsOf }: TaskPreparationProps): null {
  const { draft, sending } = messageOf(name);
  const [first] = useState(draft.value);
  const isWriting = draft.value !== first && draft.value.trim() !== "" && sending.value === null;
  const [isDue, setDue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setDue(isWriting), DELAY_MS);
    return () => clearTimeout(timer);
  }, [isWriting]);
  useEffect(() => {
    if (isWriting && isDue) inOrder(async () => prepare(await optionsOf("")));
    else if (sent !== null) sent = { ...sent, time: 0 };
  }, [isWriting, isDue, draft.value, optionsOf, choice.value, offered.value, chosenRepository.value, taskSettings.all.value]);
  useEffect(() => {
    const end = () => inOrder(discard);
    addEventListener("pagehide", end);
    return () => {
      removeEventListener("pagehide", end);
      end();
    };
  }, []);
  return null;
}

function inOrder(request: () => Promise<void>): void {
  requests = requests.then(request).catch(() => undefined);
}

async function prepare(body: TaskOptions): Promise<void> {
  // After a reconnection, the gateway may have restarted and lost the preparation.
  const options = JSON.stringify([body, recoveries.value]);
  if (sent?.options === options && Date.now() - sent.time < RENEW_MS) return;
  sent = { options, time: Date.now() };
  await preparedSession.prepare({ body: { ...body, prepareSetup: true } });
}

async function discard(): Promise<void> {
  if (sent === null) return;
  sent = null;
  await preparedSession.discard();
}
