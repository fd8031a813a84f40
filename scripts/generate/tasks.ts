import type { OpenApi } from "./openapi.ts";

/** Orders the tags by the tasks of the spec, if it has any. @throws Error unless each endpoint belongs to exactly one task */
export function withTaskOrder(openapi: OpenApi): OpenApi {
  const { "x-tagGroups": tasks, tags = [], paths } = openapi;
  if (tasks === undefined) return openapi;
  const order = tasks.flatMap((task) => task.tags);
  const untagged = Object.values(paths)
    .flatMap((item) => Object.values(item))
    .find((operation) => operation.tags?.length !== 1);
  if (untagged !== undefined) throw new Error(`${untagged.operationId} needs exactly one @tag.`);
  const misplaced = tags.find(({ name }) => order.filter((listed) => listed === name).length !== 1);
  if (misplaced !== undefined) throw new Error(`List the tag "${misplaced.name}" once in spec/rest/tasks.tsp.`);
  const unknown = order.find((listed) => !tags.some(({ name }) => name === listed));
  if (unknown !== undefined) throw new Error(`spec/rest/tasks.tsp lists the unknown tag "${unknown}".`);
  return { ...openapi, tags: tags.toSorted((one, other) => order.indexOf(one.name) - order.indexOf(other.name)) };
}
