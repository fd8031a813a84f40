import { setTimeout as sleep } from "node:timers/promises";
import { EXIT } from "../exit-codes.ts";
import { showProgress } from "../local-file.ts";
import type { Clients } from "./clients.ts";

const POLL_MS = 500;
/** Time without a connection after which the command gives up, in ms. */
const RECONNECT_TIMEOUT_MS = 60_000;

interface Followed<Work> {
  readonly read: () => PromiseLike<{ readonly body: Work }>;
  readonly isRunning: (work: Work) => boolean;
  /** Returns the lines that a terminal shows meanwhile. */
  readonly progressOf: (work: Work) => string;
  /** Returns lines that are printed when they first appear. */
  readonly notesOf: (work: Work) => string[];
}

/** Shows the progress of the gateway's work on standard error until it has ended, and returns its last state. */
export async function follow<Work>(
  gateway: Clients["gateway"],
  first: Work,
  { read, isRunning, progressOf, notesOf }: Followed<Work>,
): Promise<Work> {
  let work = first;
  let shown: string[] = [];
  try {
    while (isRunning(work)) {
      const notes = notesOf(work);
      const fresh = notes.filter((note) => !shown.includes(note));
      if (fresh.length > 0) showProgress("");
      for (const note of fresh) process.stderr.write(`${note}\n`);
      shown = notes;
      showProgress(progressOf(work));
      work = await poll(gateway, read);
    }
    return work;
  } finally {
    showProgress("");
  }
}

/** Reads after a pause. Waits for a gateway that restarts. */
async function poll<Work>(gateway: Clients["gateway"], read: Followed<Work>["read"]): Promise<Work> {
  const deadline = Date.now() + RECONNECT_TIMEOUT_MS;
  for (;;) {
    await sleep(POLL_MS);
    try {
      return (await read()).body;
    } catch (error) {
      const { failureOf } = await import("../failure.ts");
      const isTemporary = failureOf(error, gateway).exitCode === EXIT.unreachable || [429, 502, 503, 504].includes(Object(error).status);
      if (!isTemporary || Date.now() > deadline) throw error;
      showProgress("Reconnecting…");
    }
  }
}
