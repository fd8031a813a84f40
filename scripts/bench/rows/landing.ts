import { type Figure, report } from "../result.ts";
import { compare, forAllSystems } from "../whole/compare.ts";
import { CHECKOUTS } from "../whole/gateway.ts";
import { independentTasks, land } from "../whole/landing-load.ts";
import { size } from "../whole/settings.ts";

/* Counts the git commands that land a task, alone and in a queue. */

const QUEUED = size(20, 2);

const [alone, queued] = [await count(1, "git commands of a landing"), await count(QUEUED, `the same, if ${QUEUED} are approved together`)];
report({ row: "landing", figures: [...alone, ...queued] });

async function count(tasks: number, name: string): Promise<Figure[]> {
  const counts = await forAllSystems(CHECKOUTS, (checkout) => land(checkout, { tasks: independentTasks(tasks) }));
  if (counts.some((each) => each?.held)) throw new Error("A task has not landed.");
  return compare(counts, [{ key: "commands", name, unit: "" }]);
}
