import { report } from "../result.ts";
import { measureRepository } from "../whole/repository-load.ts";
import { rounds, size } from "../whole/settings.ts";

/* Measures sessions on a repository of 5,000 files. */

const figures = await measureRepository({
  files: size(5000, 50),
  sessions: rounds(1),
  turnsPerRound: size(2, 1),
  countsCommands: true,
  skipsSandbox: true,
});
report({ row: "repository", figures });
process.exit(0);
