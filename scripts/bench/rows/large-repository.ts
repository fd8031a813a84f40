import { report } from "../result.ts";
import { measureRepository } from "../whole/repository-load.ts";
import { rounds, size } from "../whole/settings.ts";

/* Measures sessions on a repository of 50,000 files. */

const figures = await measureRepository({ files: size(50_000, 100), sessions: rounds(1), turnsPerRound: 1, maxLaterRatio: 2 });
report({ row: "large-repository", figures });
process.exit(0);
