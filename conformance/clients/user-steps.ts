import { expand } from "./events.ts";
import { show } from "./pattern.ts";
import type { Json, Outcome } from "./protocol.ts";
import type { DoStep, Step } from "./scenario.ts";
import type { ScenarioRun } from "./scenario-run.ts";

/** Runs a step that concerns the user of the SDK. Returns false for any other step. */
export async function runUserStep(run: ScenarioRun, step: Step): Promise<boolean> {
  if ("do" in step) command(run, step);
  else if ("result" in step) await succeeded(run, step.result, step.is ?? {});
  else if ("fails" in step) await failed(run, step.fails, step.with);
  else if ("pending" in step) await pending(run, step.pending);
  else if ("heard" in step) await heard(run, step.heard, expand(step.items));
  else if ("state" in step) run.match(step.with ?? {}, await run.driver.state(step.state), "the state");
  else return false;
  return true;
}

function command(run: ScenarioRun, { do: name, ...parameters }: DoStep): void {
  const { as } = parameters;
  if (as !== undefined) {
    run.ways.set(as, waysOf(run, name));
    run.times.set(as, performance.now());
  }
  const id = run.driver.send(name, run.fill({ ...parameters }));
  run.commands.set(as ?? `${name} ${id}`, id);
}

/** Returns the ways in which the results of a command are delivered. */
function waysOf({ driver }: ScenarioRun, name: string): readonly string[] {
  if (name === "join") return driver.via;
  return name === "on" ? ["listener"] : ["loop"];
}

async function succeeded(run: ScenarioRun, name: string, pattern: unknown): Promise<void> {
  const outcome = await run.driver.outcomeOf(run.commandOf(name), name);
  if ("error" in outcome) throw new Error(`${name} failed: ${show(outcome.error)}`);
  run.match(pattern, outcome.result ?? {}, `the result of ${name}`);
  run.names.set(name, outcome.result);
}

async function failed(run: ScenarioRun, name: string, pattern: unknown): Promise<void> {
  const outcome = await run.driver.outcomeOf(run.commandOf(name), name);
  if (!("error" in outcome)) throw new Error(`${name} should fail, but succeeded with ${show(outcome.result)}`);
  run.match(pattern, outcome.error, `the error of ${name}`);
  run.failures.add(name);
}

async function pending(run: ScenarioRun, name: string): Promise<void> {
  await run.settle();
  const outcome: Outcome | null = run.driver.outcome(run.commandOf(name));
  if (outcome !== null) throw new Error(`${name} finished too early: ${show(outcome)}`);
}

async function heard(run: ScenarioRun, name: string, patterns: readonly unknown[]): Promise<void> {
  const ways = run.ways.get(name) ?? ["listener"];
  for (const via of ways) {
    const items: Json[] = await run.driver.take(name, via, patterns.length);
    for (const [index, item] of items.entries()) run.match(patterns[index], item, `item ${index + 1} of ${name} via ${via}`);
    if (items.length < patterns.length) {
      throw new Error(`${name} via ${via} heard ${items.length} of ${patterns.length} items; ${show(patterns[items.length])} is missing`);
    }
  }
}
