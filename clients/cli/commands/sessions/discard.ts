import type { ErrorDetail } from "#sdk";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { formatPath } from "../../format/changed-files.ts";
import { SESSION } from "../../options/shared-options.ts";

const PAGE_SIZE = 200;

export const COMMANDS = [
  command({
    name: "sessions discard",
    about: "discard the changes of a file, or one hunk of them",
    example: "diminuendo sessions discard $ID src/cart.js --line 33",
    details: "It changes the working files, and leaves commits as they are. The agent is informed with its next prompt.",
    changesFiles: true,
    arguments: [SESSION, { name: "PATH" }],
    options: {
      line: { value: "NUMBER", about: "only the hunk with this line of the new file", isCount: true },
      uncommitted: { about: "only what is not committed" },
      turn: { value: "ID", about: "only what this turn has changed" },
    },
    confirmsDefault: true,
    async run({ args: [sessionId, given], options, rest }) {
      const { turn: turnId, uncommitted } = options;
      if (uncommitted && turnId !== undefined) throw new UsageError("Use either --uncommitted or --turn.");
      const scope = turnId !== undefined ? "turn" : uncommitted ? "uncommitted" : "branch";
      const request = { sessionId, scope, limit: PAGE_SIZE, ...(turnId === undefined ? {} : { turnId }) } as const;
      const { from, to, items, nextCursor } = (await rest.sessionChanges.list(request)).body;
      const files =
        nextCursor === null ? items : [...items, ...(await Array.fromAsync(rest.sessionChanges.list({ ...request, cursor: nextCursor })))];
      const wanted = given.replace(/^(\.\/)+/, "");
      const file = files.find(({ path, oldPath }) => path === wanted || oldPath === wanted);
      if (file === undefined)
        throw new CommandError(`${formatPath(given)} has no changes. List them with: diminuendo sessions changes ${sessionId}`);
      const reviewed = { from, to, path: file.path, ...(file.oldPath === undefined ? {} : { oldPath: file.oldPath }) };
      const hunkAt = async (line: number) => {
        const { hunks } = (await rest.sessionChanges.diff({ sessionId, ...reviewed })).body;
        const found = hunks.find(({ newStart, newLines }) => line >= newStart && line < newStart + Math.max(newLines, 1));
        if (found === undefined) throw new CommandError(`No hunk of ${formatPath(file.path)} has line ${line}.`);
        const { lines: _lines, ...hunk } = found;
        return { hunk };
      };
      const body = { ...reviewed, ...(options.line === undefined ? {} : await hunkAt(options.line)) };
      const { body: receipt } = await rest.sessionDiscards.create({ sessionId, body });
      return { json: receipt, note: `Discarded. Undo it with: diminuendo sessions undo-discard ${sessionId} ${receipt.discardId}` };
    },
  }),
  command({
    name: "sessions undo-discard",
    about: "bring discarded changes back",
    example: "diminuendo sessions undo-discard $ID $DISCARD",
    changesFiles: true,
    arguments: [SESSION, { name: "DISCARD" }],
    options: { overwrite: { about: "first discard later edits of the file that are in the way" } },
    confirmsDefault: ({ options }) => options.overwrite,
    async run({ args: [sessionId, discardId], options, rest }) {
      const { body: receipt } = await rest.sessionDiscards
        .undo({ sessionId, discardId, body: { overwrite: options.overwrite } })
        .catch((error: Error & { details?: readonly ErrorDetail[] }) => {
          if (!error.details?.some(({ path }) => path === "/body/overwrite")) throw error;
          throw new CommandError(`${error.message} To discard them, add --overwrite.`);
        });
      return { json: receipt, note: "Restored the changes." };
    },
  }),
];
