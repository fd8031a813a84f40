import type { WaitOptions } from "#sdk";
import { showProgress } from "../local-file.ts";

interface Display<Work> {
  /** Returns the lines that a terminal shows meanwhile. */
  readonly progressOf: (work: Work) => string;
  /** Returns lines that are printed when they first appear. */
  readonly notesOf?: (work: Work) => string[];
}

/** Shows the progress of the gateway's work on standard error until it has ended, and returns its last state. */
export async function follow<Work>(
  wait: (options: WaitOptions<Work>) => Promise<{ readonly body: Work }>,
  { progressOf, notesOf }: Display<Work>,
): Promise<Work> {
  let shown: string[] = [];
  const onUpdate = (work: Work) => {
    const notes = notesOf?.(work) ?? [];
    const fresh = notes.filter((note) => !shown.includes(note));
    if (fresh.length > 0) showProgress("");
    for (const note of fresh) process.stderr.write(`${note}\n`);
    shown = notes;
    showProgress(progressOf(work));
  };
  try {
    return (await wait({ untilFinal: true, onUpdate, onRetry: () => showProgress("Reconnecting…") })).body;
  } finally {
    showProgress("");
  }
}
