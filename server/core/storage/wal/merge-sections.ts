import { frameAt } from "../../../../packages/event-log/text-frame.ts";
import { SECTION, type Section } from "../../../../packages/event-log/wal-format.ts";

interface Run {
  first: Section;
  payloads: Buffer[];
  /** Sequence number of the event that continues the run; null if none can. */
  nextSeq: number | null;
}

/**
 * Joins the consecutive events of each session into one section, and keeps the order within each log. A streaming agent commits one event
 * at a time, and a section costs more to keep and to apply than an event.
 */
export function mergeSections(sections: readonly Section[]): Section[] {
  const runs: Run[] = [];
  const latest = new Map<string, Run>();
  for (const section of sections) {
    const { kind, logId, firstSeq, payload } = section;
    const nextSeq = kind === SECTION.events ? firstSeq + countFrames(payload) : null;
    const run = latest.get(logId);
    if (nextSeq !== null && run?.nextSeq === firstSeq) {
      run.payloads.push(payload);
      run.nextSeq = nextSeq;
    } else {
      const begun = { first: section, payloads: [payload], nextSeq };
      runs.push(begun);
      latest.set(logId, begun);
    }
  }
  return runs.map(({ first, payloads }) => (payloads.length === 1 ? first : { ...first, payload: Buffer.concat(payloads) }));
}

function countFrames(frames: Buffer): number {
  let count = 0;
  for (let offset = 0; offset < frames.length; offset = frameAt(frames, offset).end) count++;
  return count;
}
