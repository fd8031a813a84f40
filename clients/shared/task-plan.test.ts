import { expect, test } from "vitest";
import { checkPlan, proposeTasks } from "./task-plan.ts";

const task = (name: string, ...after: string[]) => ({ name, prompt: "Do it.", after });
const plan = (...tasks: object[]) => ({ name: "Job", tasks });

test.each([
  [[], "it must be object"],
  [plan(), "/tasks must NOT have fewer than 1"],
  [plan(...Array.from({ length: 21 }, (_, index) => task(`t${index}`))), "more than 20"],
  [plan({ name: "a", prompt: "Do it.", afer: [] }), "/tasks/0/after is required"],
  [plan(task("a"), task("a")), 'two tasks are named "a"'],
  [plan(task("a", "x")), '"a" is after "x", but no task has that name'],
  [plan(task("a", "b"), task("b", "c"), task("c", "b")), 'cycle, "b" after "c" after "b"'],
])("invalid plan %#", (json, message) => expect(() => checkPlan(json)).toThrow(message));

test("the proposed tasks come after their predecessors", async () => {
  const run = async () => ({ body: { output: plan(task("d", "b", "c"), task("a"), task("b", "a"), task("c", "a")) } });
  const { tasks } = await proposeTasks({ turns: { run } } as never, "s");
  expect(tasks.map(({ name }) => name)).toEqual(["a", "b", "c", "d"]);
});
