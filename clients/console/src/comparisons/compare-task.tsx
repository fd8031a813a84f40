import type { JSX } from "preact";
import type { NewComparison } from "#sdk";
import { findInChosenRepository } from "../composer/find-files.ts";
import { startTask, type TaskOptions } from "../composer/start-task.ts";
import { chosenProject } from "../gateway/repositories.ts";
import { chosen } from "../repositories/source-choice.ts";
import { StartDialog, startComparison } from "./start-dialog.tsx";

interface CompareTaskProps {
  readonly draft: string;
  readonly agentType: string;
  readonly optionsOf: (prompt: string) => Promise<TaskOptions>;
  readonly onClose: () => void;
}

/** Starts a new task as a comparison. */
export function CompareTask({ optionsOf, ...dialog }: CompareTaskProps): JSX.Element {
  const [repositoryId, projectId] = [chosen.value?.id, chosenProject.value?.id];
  const start = async (body: NewComparison) => {
    // Each attempt has its own settings, and must not inherit others from the origin.
    const { settings: _, ...options } = await optionsOf(body.text);
    await startTask(options, (sessionId) => startComparison(sessionId, body));
  };
  const origin = { ...(repositoryId && { repositoryId }), ...(projectId && { projectId }) };
  return <StartDialog {...dialog} origin={origin} repositoryId={repositoryId} findFiles={findInChosenRepository} onStart={start} />;
}
