import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { SESSION } from "../../options/shared-options.ts";
import { LANDING_OPTIONS, NO_REVIEW_OPTION, readLanding } from "./landing-options.ts";

export const COMMANDS = [
  command({
    name: "split",
    about: "let a session's agent split its job into tasks, which land by themselves once you approve the list",
    details:
      "NOTE tells the agent how to split. No person reads the work. If every agent has a price, each task has a cost limit by default. " +
      "It then follows the job, and exits like land. Repeating an interrupted start with the same --plan creates only the missing tasks.",
    example: 'diminuendo split $ID "Keep the migration separate" --reviewer codex',
    arguments: [SESSION, { name: "NOTE", isOptional: true }],
    options: {
      print: { about: "print the plan as JSON, and start nothing" },
      plan: { value: "FILE", about: "take the plan from this JSON file instead of asking the agent" },
      yes: { short: "y", about: "do not ask; required if there is no terminal" },
      detach: { short: "d", about: "print the name of the job instead of following it" },
      ...NO_REVIEW_OPTION,
      ...LANDING_OPTIONS,
    },
    confirmsDefault: ({ options }) => options.yes,
    async run({ args: [sessionId, note], options, rest, gateway }) {
      const choices = readLanding(options);
      if (options.plan !== undefined && note !== "") throw new UsageError("Give either NOTE or --plan, not both.");
      if (options.print && (options.yes || options.detach || Object.keys(choices).length > 0))
        throw new UsageError("--print starts nothing. Give the other options later, with --plan.");
      return (await import("./start-job.ts")).splitJob({ rest, gateway }, { sessionId, note, choices }, options);
    },
  }),
];
