import { report } from "../result.ts";
import { compare, forEachSystem } from "../whole/compare.ts";
import { CHECKOUTS } from "../whole/gateway.ts";
import { land } from "../whole/landing-load.ts";

/* Counts the git commands that land one task. */

const counts = await forEachSystem(CHECKOUTS, (checkout) => land(checkout, { tasks: ["echo 1 > feature.txt"] }));
if (counts.some((count) => count?.held)) throw new Error("The task has not landed.");
report({ row: "landing", figures: compare(counts, [{ key: "commands", name: "git commands of a landing", unit: "" }]) });
