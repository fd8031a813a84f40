import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Session } from "#sdk";
import { findInWorkspace } from "../composer/find-files.ts";
import { comparedTurn } from "./compared-turn.ts";
import { StartDialog, startComparison } from "./start-dialog.tsx";

function close(): void {
  comparedTurn.value = null;
}

/** Starts a comparison after the turn that ends at `seq`. */
export function CompareTurn({ session: { id, agentType, source }, seq }: { session: Session; seq: number }): JSX.Element {
  useEffect(() => close, []);
  return (
    <StartDialog
      draft={id}
      agentType={agentType}
      origin={{ sessionId: id }}
      repositoryId={source?.repositoryId}
      findFiles={findInWorkspace(id)}
      onStart={(body) => startComparison(id, { ...body, seq })}
      onClose={close}
    />
  );
}
