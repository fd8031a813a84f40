import { type Figure, progress, report } from "../result.ts";
import { compare, forEachSystem } from "../whole/compare.ts";
import { CHECKOUTS } from "../whole/gateway.ts";
import { BREAK, independentTasks, land, type Workload } from "../whole/landing-load.ts";

/* Counts what the queue needs to land tasks that are approved together. */

const SUITE_SECONDS = 3;

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
const json = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

const WORKLOADS: readonly (Workload & { name: string; maxRuns?: number; maxRepairs?: number })[] = [
  { name: "20 independent tasks", tasks: independentTasks(20), maxRuns: 3 },
  { name: "the same, one broken", tasks: independentTasks(20).with(10, BREAK), maxRuns: 13 },
  {
    name: "10 tasks that share a changelog",
    tasks: independentTasks(10).map((task, index) => `${task}; echo '- Feature ${index}.' >> CHANGELOG.md`),
    maxRepairs: 10,
  },
  {
    name: "10 tasks that add a dependency",
    tasks: numbers(10).map((number) => `npm install ./libs/lib-${number}`),
    files: {
      ...Object.fromEntries(numbers(10).map((each) => [`libs/lib-${each}/package.json`, json({ name: `lib-${each}`, version: "1.0.0" })])),
      "package.json": json({ name: "shop" }),
      "package-lock.json": json({ name: "shop", lockfileVersion: 3, requires: true, packages: { "": { name: "shop" } } }),
      ".npmrc": "offline=true\naudit=false\nfund=false\nupdate-notifier=false\n",
      ".gitignore": "node_modules/\n",
    },
    fixCommand: "npm install --package-lock-only",
    maxRepairs: 0,
  },
];

const figures: Figure[] = [];
for (const { name, maxRuns, maxRepairs, ...workload } of WORKLOADS) {
  progress(name);
  const [ours, baseline] = await forEachSystem(CHECKOUTS, (checkout) => land(checkout, { ...workload, suiteSeconds: SUITE_SECONDS }));
  const { tasks } = workload;
  const oneByOne = { runs: tasks.length, seconds: tasks.length * SUITE_SECONDS, repairs: 0, held: 0, commands: 0 };
  const atMost = (value: number | undefined) => value !== undefined && { target: { at: "most", value } as const };
  const beside = [{ name: "one run each" }];
  figures.push(
    ...compare(
      [ours, baseline, oneByOne],
      [
        { key: "runs", name: `${name}: test runs`, unit: "", beside, ...atMost(maxRuns) },
        { key: "repairs", name: "repairs", unit: "", ...atMost(maxRepairs) },
        { key: "held", name: "held landings", unit: "", ...atMost(tasks.filter((task) => task === BREAK).length) },
        { key: "commands", name: "git commands per task", unit: "" },
        { key: "seconds", name: "wall time", unit: "s", beside },
      ],
    ),
  );
}
report({ row: "landing-queue", figures });
