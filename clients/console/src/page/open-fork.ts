import type { Session } from "#sdk";
import { missingFoldersText } from "../../../shared/turn-text.ts";
import { showProblem } from "./problems.ts";
import { open } from "./router.ts";

/** Opens a new fork, and names the ignored folders that it lacks. */
export function openFork({ id, missingFolders }: Session): void {
  open({ page: "conversation", sessionId: id });
  if (missingFolders !== undefined) showProblem(missingFoldersText(missingFolders));
}
