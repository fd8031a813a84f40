import type { OpenApi } from "./openapi.ts";

/** Orders the tags by the tasks of the spec, if it has any. @throws Error unless each endpoint belongs to exactly one task */
export function withTaskOrder(openapi: OpenApi): OpenApi {
  const { "x-tagGroups": listed, tags: declared = [], paths } = openapi;
  if (listed === undefined) return openapi;
  const tags = declared.map(({ "x-task": _, ...tag }) => tag);
  const joining = (task: string) => declared.filter((tag) => tag["x-task"] === task).map(({ name }) => name);
  const tasks = listed.map((task) => ({ ...task, tags: [...task.tags, ...joining(task.name)] }));
  const order = tasks.flatMap((task) => task.tags);
  const untagged = Object.values(paths)
    .flatMap((item) => Object.values(item))
    .find((operation) => operation.tags?.length !== 1);
  if (untagged !== undefined) throw new Error(`${untagged.operationId} needs exactly one @tag.`);
  const misplaced = tags.find(({ name }) => order.filter((one) => one === name).length !== 1);
  if (misplaced !== undefined) {
    const names = tasks.map(({ name }) => `"${name}"`).join(", ");
    throw new Error(`The tag "${misplaced.name}" needs exactly one task. Set \`x-task\` in its @tagMetadata to one of ${names}.`);
  }
  const unknown = order.find((one) => !tags.some(({ name }) => name === one));
  if (unknown !== undefined) throw new Error(`spec/rest/tasks.tsp lists the unknown tag "${unknown}".`);
  return { ...openapi, "x-tagGroups": tasks, tags: tags.toSorted((one, other) => order.indexOf(one.name) - order.indexOf(other.name)) };
}
