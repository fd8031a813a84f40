// Generated from clients/console/src/pages.ts by `npm run generate`. Do not edit.

/** Paths of the console's pages, besides `/`. The page itself reads the path. */
export const CONSOLE_PATHS: readonly string[] = [
  "/automation-runs/*",
  "/automations",
  "/automations/*",
  "/comparisons/*",
  "/inbox",
  "/new-room",
  "/operations",
  "/rooms",
  "/rooms/*",
  "/s/*",
  "/search",
  "/settings",
  "/settings/*",
  "/setup",
  "/setup/*"
];
