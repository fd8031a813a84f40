import type { RestClient } from "#sdk";
import { TaskPlan as isPlan } from "../../generated/gateway/plan-validators.js";
import type { TaskPlan } from "../../generated/gateway/types.ts";
import outputSchema from "../../generated/json-schema/TaskPlan.json" with { type: "json" };
import { explain } from "../../generated/runtime/validation.ts";

export type PlannedTask = TaskPlan["tasks"][number];

/** A plan is invalid or cannot start. Nothing was created. */
export class PlanError extends Error {}

const PROMPT = `Split the job that we have discussed into tasks. Change no files now.

Each task goes to an agent in a new session, which sees its prompt and the repository, but not this conversation. No person reads its work. The gateway reviews, tests and merges it, and then starts the tasks that are after it.

- Prefer few tasks. Each has to change files, and to leave all tests passing.
- Put tasks in sequence if they edit the same files, or if one needs the code of another. The others work at the same time.
- Name each task like the subject of a commit in this repository.
- End with a task that adds tests of the whole job.
- In each prompt, state the goal of the job, the decisions that matter, and what the task has to do and to test.
- A task cannot change hooks or CI files, and only those existing tests that its changesTests lists.`;

/** Lets the agent of a session propose the tasks, in one turn. @param note a wish of the user @throws PlanError */
export async function proposeTasks(rest: RestClient, sessionId: string, note = ""): Promise<TaskPlan> {
  const text = note.trim() === "" ? PROMPT : `${PROMPT}\n\nThe user adds:\n${note}`;
  return checkPlan((await rest.turns.run({ body: { sessionId, text, outputSchema } })).body.output);
}

/** Returns a plan in which each task comes after its predecessors, and otherwise keeps its place. Pure. @throws PlanError */
export function checkPlan(json: unknown): TaskPlan {
  const invalid = (problem: string) => new PlanError(`The plan is invalid: ${problem}.`);
  if (!isPlan(json)) {
    const [{ path = "", message = "" } = {}] = explain(isPlan.errors);
    throw invalid(`${path || "it"} ${message.startsWith("must match") ? "must be a text without blank space at its ends" : message}`);
  }
  const { name, tasks } = json as TaskPlan;
  const named = (wanted: string) => tasks.find((task) => task.name === wanted);
  const ordered = new Set<PlannedTask>();
  const add = (task: PlannedTask, path: readonly PlannedTask[]): void => {
    if (ordered.has(task)) return;
    if (named(task.name) !== task) throw invalid(`two tasks are named "${task.name}"`);
    if (path.includes(task)) {
      const cycle = [...path.slice(path.indexOf(task)), task].map((each) => `"${each.name}"`);
      throw invalid(`it has a cycle, ${cycle.join(" after ")}`);
    }
    for (const earlier of task.after) {
      const found = named(earlier);
      if (found === undefined) throw invalid(`"${task.name}" is after "${earlier}", but no task has that name`);
      add(found, [...path, task]);
    }
    ordered.add(task);
  };
  for (const task of tasks) add(task, []);
  return { name, tasks: [...ordered] };
}
