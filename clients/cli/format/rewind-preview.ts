import type { AffectedFiles, DiminuendoClient, RewindPreview } from "#sdk";
import { counted } from "../../shared/counted.ts";
import { oneLine, type Style } from "../style.ts";

const LINE_LENGTH = 200;
const SHORT_HASH = 10;

/** Formats what a rewind would do. Pure. */
export function rewindPreview(preview: RewindPreview, style: Style): string {
  const { deleted, restored, left, commits, deliveredCommits, branch, earlierTerminalTurns: earlier } = preview;
  const section = (heading: string, lines: readonly string[]) => (lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)]);
  const files = ({ count, paths }: AffectedFiles) => [
    ...paths.map((path) => oneLine(path, LINE_LENGTH)),
    ...(count > paths.length ? [style("dim", `… ${count - paths.length} more`)] : []),
  ];
  const commitLines = commits.map(({ commit, subject }) => {
    const note = deliveredCommits.includes(commit) ? style("yellow", " (was delivered or pushed, and stays there)") : "";
    return `${commit.slice(0, SHORT_HASH)} ${oneLine(subject, LINE_LENGTH)}${note}`;
  });
  const lines = [
    ...(earlier ? [style("yellow", `Also rewinds ${counted(earlier, "earlier turn")} from the same terminal.`)] : []),
    ...section(style("red", "Deletes:"), files(deleted)),
    ...section("Restores:", files(restored)),
    ...section(style("yellow", "Does not restore:"), files(left)),
    ...section(style("red", "Drops the commits:"), commitLines),
    ...(branch === undefined ? [] : [`Checks out the branch ${oneLine(branch, LINE_LENGTH)}.`]),
  ];
  return lines.length === 0 ? "No file changes." : lines.join("\n");
}

/** Returns the ID of the last turn of a conversation. */
export async function lastTurnOf(client: DiminuendoClient, sessionId: string): Promise<string> {
  const turnId = (await client.getHistory({ sessionId, limit: 1 })).messages.at(-1)?.turnId;
  if (turnId === undefined) throw new Error("The session has no turn to rewind.");
  return turnId;
}
