import { useLayoutEffect, useRef } from "preact/hooks";
import type { QuestionRequested } from "#sdk";
import { addToDraft, draftOf } from "../page/drafts.ts";

/** An answer that is not sent. */
interface Unsent {
  readonly values: Readonly<Record<string, string>>;
  /** The text that the person has typed into its fields. */
  readonly text: string;
}

/** The answers whose forms have left the page, by request. */
const left = new Map<string, Unsent>();

/** Moves a typed answer to the session's draft when its form leaves the page, because the question may never return. If it does, so does the answer. */
export function useKeptAnswer(
  { sessionId, requestId }: QuestionRequested,
  unsent: Unsent,
  restore: (values: Unsent["values"]) => void,
): void {
  const latest = useRef(unsent);
  latest.current = unsent;
  useLayoutEffect(() => {
    const [draft, kept] = [draftOf(sessionId), left.get(requestId)];
    left.delete(requestId);
    if (kept !== undefined && draft.peek().endsWith(kept.text)) {
      draft.value = draft.peek().slice(0, -kept.text.length).trimEnd();
      restore(kept.values);
    }
    return () => {
      if (latest.current.text !== "") left.set(requestId, latest.current);
      addToDraft(sessionId, latest.current.text);
    };
  }, []);
}
