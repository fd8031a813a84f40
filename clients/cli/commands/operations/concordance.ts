import { HELP_OPTION } from "../../arguments.ts";
import { command } from "../../command.ts";

export const COMMANDS = [
  command({
    name: "concordance",
    about: "run a node of the configuration store, or manage it",
    example: "diminuendo concordance status",
    options: HELP_OPTION,
    program: () => "concordance/main",
  }),
];
