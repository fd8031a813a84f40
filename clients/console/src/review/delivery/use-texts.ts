import { useEffect, useState } from "preact/hooks";
import type { Draft } from "#sdk";
import type { Texts } from "../../../../shared/delivery.ts";
import { rest } from "../../gateway/rest.ts";
import { draftOf } from "../../page/drafts.ts";

/** The texts of a delivery. Those that the person has typed or confirmed survive a reload, and no draft replaces them. */
export interface DraftedTexts {
  readonly own: Texts;
  /** Null until the plain texts have arrived. */
  readonly draft: Draft | null;
  readonly isDrafting: boolean;
  /** Reason why the agent has not drafted them. */
  readonly problem: string | undefined;
  readonly keep: (texts: Texts) => void;
  readonly retry: () => void;
}

/**
 * Loads the plain texts, and then those that the agent drafts.
 *
 * @param needed the texts that are shown. The agent is not asked if the person has written all of them
 * @param paths the files of the commit, if the person has chosen them
 */
export function useTexts(sessionId: string, needed: readonly (keyof Texts)[], paths: string[] | undefined): DraftedTexts {
  const stored = draftOf(`texts ${sessionId}`);
  const own = parsed(stored.value);
  const [draft, setDraft] = useState<Draft | null>(null);
  const [status, setStatus] = useState<{ isDrafting: boolean; problem?: string | undefined }>({ isDrafting: false });
  const [attempt, setAttempt] = useState(0);
  const isWanted = needed.some((name) => own[name] === undefined);
  useEffect(() => {
    if (!isWanted) return;
    const stop = new AbortController();
    const ask = async (plain: boolean) => {
      const body = { plain, ...(paths?.length && { paths }) };
      const { body: answer } = await rest.sessionDrafts.create({ sessionId, body }, { signal: stop.signal });
      setDraft(answer);
      return answer;
    };
    setStatus({ isDrafting: true });
    ask(true)
      .then(async (first) => (first.source === "plain" ? await ask(false) : first).problem)
      .catch((error: Error) => error)
      .then((problem) => stop.signal.aborted || setStatus({ isDrafting: false, problem: problem?.message }));
    return () => stop.abort();
  }, [isWanted, attempt]);
  const keep = (texts: Texts) => {
    stored.value = JSON.stringify({ ...parsed(stored.value), ...texts });
  };
  const retry = () => {
    forgetTexts(sessionId, needed);
    setAttempt(attempt + 1);
  };
  return { own, draft, isDrafting: isWanted && status.isDrafting, problem: isWanted ? status.problem : undefined, keep, retry };
}

/** Drops texts that the person has typed or confirmed. */
export function forgetTexts(sessionId: string, names: readonly string[]): void {
  const stored = draftOf(`texts ${sessionId}`);
  const kept = Object.entries(parsed(stored.value)).filter(([name]) => !names.includes(name));
  stored.value = kept.length === 0 ? "" : JSON.stringify(Object.fromEntries(kept));
}

function parsed(json: string): Texts {
  return JSON.parse(json || "{}") as Texts;
}
