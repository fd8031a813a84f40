import { HELP_OPTION } from "../../arguments.ts";
import { plainCommand } from "../../command.ts";

export const COMMANDS = [
  plainCommand({
    name: "concordance",
    about: "run a node of the configuration store, or manage it",
    example: "diminuendo concordance status",
    options: HELP_OPTION,
    program: () => "concordance/main",
  }),
];
