import { expect } from "vitest";
import type { Fixture, Prepare } from "../../../test/endpoints/fixture.ts";

/** An export or import that has ended, so that it no longer changes. */
function ended(resource: string, parameter: string): Prepare {
  return async (tenant) => {
    const path = { [parameter]: (await tenant.call(`${resource}.create`)).id };
    await expect.poll(() => tenant.call(`${resource}.read`, { path })).toHaveProperty("endedAt");
    return { path };
  };
}

export default {
  requests: {
    Exports: ended("Exports", "exportId"),
    "Exports.create": () => ({ body: { what: "sessions" } }),
    Imports: ended("Imports", "importId"),
    "Imports.create": () => ({}),
  },
} satisfies Fixture;
