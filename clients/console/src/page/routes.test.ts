import * as fc from "fast-check";
import { expect, test } from "vitest";
import { PAGES, pathOf, readPath } from "./routes.ts";

const ID = "11111111-1111-4111-8111-111111111111";

test.each([
  ["", { page: "home" }],
  [`s/${ID}`, { page: "conversation", sessionId: ID }],
  [`s/${ID}/`, { page: "conversation", sessionId: ID }],
  [`s/${ID}/changes`, { page: "changes", sessionId: ID }],
  [`s/${ID}/files/src/a%20b%23.ts`, { page: "file", sessionId: ID, path: "src/a b#.ts" }],
  ["settings", { page: "settings" }],
  ["settings/members/", { page: "members" }],
  ["operations/", { page: "operations" }],
  ["automations", { page: "automations" }],
  ["automations/new", { page: "automationEdit" }],
  [`automations/${ID}`, { page: "automation", automationId: ID }],
  [`automations/${ID}/edit`, { page: "automationEdit", automationId: ID }],
  [`automation-runs/${ID}`, { page: "automationRun", runId: ID }],
  ["automation-runs", { page: "unknown" }],
  [`automations/${ID}/more`, { page: "unknown" }],
  [`automation-runs/${ID}/edit`, { page: "unknown" }],
  ["join", { page: "home" }],
  ["s", { page: "unknown" }],
  [`s/${ID}/files`, { page: "file", sessionId: ID }],
  [`s/${ID}/files/%E0%A4%A`, { page: "unknown" }],
  [`s/${ID}/elsewhere`, { page: "unknown" }],
  ["settings/more", { page: "unknown" }],
  ["docs", { page: "unknown" }],
])("%j is the address of %j", (path, route) => {
  expect(readPath(path)).toEqual(route);
});

test("each address of each page leads to it, and back", () => {
  for (const [page, { paths }] of Object.entries(PAGES)) {
    for (const path of paths.map((pattern) => pattern.replace(/[:*]/g, ""))) {
      const route = readPath(path);
      expect([route.page, pathOf(route)]).toEqual([page, path]);
    }
  }
});

test("every file has an address that leads back to it", async () => {
  const segment = fc.string({ minLength: 1, unit: "grapheme" }).filter((name) => !name.includes("/") && name !== "." && name !== "..");
  await fc.assert(
    fc.property(fc.array(segment, { minLength: 1, maxLength: 4 }), (segments) => {
      const route = { page: "file", sessionId: ID, path: segments.join("/") } as const;
      expect(readPath(pathOf(route))).toEqual(route);
    }),
  );
});
