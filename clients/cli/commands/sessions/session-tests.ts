import type { SessionTestRun } from "#sdk";
import { command } from "../../command.ts";
import { EXIT } from "../../exit-codes.ts";
import { follow } from "../../gateway/follow.ts";
import { SESSION } from "../../options/shared-options.ts";
import { printable } from "../../output.ts";
import { harmless } from "../../style.ts";

export const COMMANDS = [
  command({
    name: "sessions test",
    about: "run the repository's test command on a fresh copy of a session's files",
    details: "It exits with 0 if the tests have passed, else with 1. It warns if the files have changed since the run began.",
    example: "diminuendo sessions test $ID",
    arguments: [SESSION],
    options: { last: { about: "show the result of the last run instead of starting one" } },
    async run({ args: [sessionId], options, rest }) {
      if (!options.last) await rest.sessionTests.run({ sessionId });
      const run = await follow<SessionTestRun>((waiting) => rest.sessionTests.wait({ sessionId }, waiting), {
        progressOf: () => "Testing…",
        notesOf: (each) => [`Running: ${harmless(each.command)}`],
      });
      const notes = [`Tests: ${run.status.replace("_", " ")}.`, run.message, run.outputTruncated && "The output is shortened."];
      return {
        json: run,
        ...(run.output !== "" && { text: printable(run.output).trimEnd() }),
        footer: harmless(notes.filter(Boolean).join(" ")),
        ...(run.isOutdated && { warning: "This result is outdated: the files have changed since." }),
        exitCode: run.status === "passed" ? EXIT.done : EXIT.failed,
      };
    },
  }),
];
