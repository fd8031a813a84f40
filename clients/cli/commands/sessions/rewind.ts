import { command } from "../../command.ts";
import { isConfirmed } from "../../confirmation.ts";
import { EXIT } from "../../exit-codes.ts";
import { lastTurnOf, rewindPreview } from "../../format/rewind-preview.ts";
import { SESSION } from "../../options/shared-options.ts";
import { styleOf } from "../../output.ts";

export const COMMANDS = [
  command({
    name: "sessions rewind",
    about: "undo a turn and all later ones, with their files and commits",
    example: "diminuendo sessions rewind $ID --dry-run",
    changesFiles: true,
    arguments: [SESSION],
    options: {
      turn: { value: "ID", about: "first turn to undo (default: the last one)" },
      "dry-run": { about: "show what would be deleted and restored, and change nothing" },
      yes: { short: "y", about: "do not ask; required if there is no terminal" },
    },
    // Without --yes, it asks its own question.
    confirmsDefault: ({ options }) => options.yes && !options["dry-run"],
    async run({ args: [sessionId], options, rest, withSocket }) {
      const turnId = options.turn ?? (await withSocket((client) => lastTurnOf(client, sessionId)));
      const { body: preview } = await rest.sessionRewinds.preview({ sessionId, turnId });
      const json = { turnId, rewound: !options["dry-run"], ...preview };
      const text = rewindPreview(preview, styleOf(process.stdout));
      if (options["dry-run"]) return { json, text };
      if (!options.yes) {
        process.stderr.write(`${rewindPreview(preview, styleOf(process.stderr))}\n`);
        if (!(await isConfirmed("Rewind?"))) return { exitCode: EXIT.failed };
      }
      await rest.sessions.rewind({ sessionId, body: { turnId, confirm: true } });
      return { json, ...(options.yes ? { text } : {}), note: "Rewound the session." };
    },
  }),
];
