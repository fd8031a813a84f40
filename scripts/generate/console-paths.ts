import * as declaredPages from "../../clients/console/src/pages.ts";

/** Returns the module with the paths at which the gateway serves the console. */
export function consolePaths(): string {
  const paths = Object.values(declaredPages).flatMap(({ paths }) => paths.map((path) => `/${path.replace(/\/.*/, "/*")}`));
  return `// Generated from clients/console/src/pages.ts by \`npm run generate\`. Do not edit.

/** Paths of the console's pages, besides \`/\`. The page itself reads the path. */
export const CONSOLE_PATHS: readonly string[] = ${JSON.stringify([...new Set(paths)].filter((path) => path !== "/").sort(), null, 2)};
`;
}
