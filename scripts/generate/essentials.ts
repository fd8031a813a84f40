import type { OpenApi, OpenApiOperation } from "./openapi.ts";
import { code, heading, link, list, page } from "./reference/markdown.ts";

/*
 * Shows the endpoints with `x-essential` first. They get no tag for this, because generators name their classes and modules after tags.
 */

/** An endpoint of an OpenAPI document. */
export interface Endpoint {
  /** Method and path. */
  name: string;
  operation: OpenApiOperation;
}

/** Moves the paths of essential endpoints to the front, and gives these endpoints a badge, which Redoc and Scalar show. */
export function withEssentialsFirst(openapi: OpenApi): OpenApi {
  const essentials = essentialsOf(openapi);
  for (const { operation } of essentials) operation["x-badges"] = [{ name: "Essential" }];
  return { ...openapi, paths: { ...Object.fromEntries(essentials.map(({ path }) => [path, {}])), ...openapi.paths } };
}

/** Returns the Markdown that lists the essential endpoints; empty if there are none. @param addressOf gives the target of a link */
export function essentialsSection(openapi: OpenApi, addressOf?: (endpoint: Endpoint) => string): string {
  const items = essentialsOf(openapi).map((endpoint) => {
    const { summary = "", "x-permissions": permissions = [] } = endpoint.operation;
    return `${addressOf ? link(summary, addressOf(endpoint)) : summary}: ${code(endpoint.name)} (${permissions.join(", ") || "none"})`;
  });
  if (items.length === 0) return "";
  return page(
    heading(2, "Essential endpoints"),
    `Most programs need only these ${items.length} endpoints. Their permissions are in parentheses.`,
    list(items),
  );
}

/** Returns the essential endpoints in the order of their tags, and then of their paths. */
function essentialsOf({ paths, tags = [] }: OpenApi): (Endpoint & { path: string })[] {
  const all = Object.entries(paths).flatMap(([path, item]) =>
    Object.entries(item).map(([method, operation]) => ({ name: `${method.toUpperCase()} ${path}`, path, operation })),
  );
  return tags.flatMap(({ name }) => all.filter(({ operation }) => operation["x-essential"] && operation.tags?.includes(name)));
}
