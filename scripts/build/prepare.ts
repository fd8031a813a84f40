import { compile } from "./compile.ts";

/*
 * Runs after `npm ci` in a checkout, so that `@diminuendo/sdk`, `@diminuendo/concordance` and `@diminuendo/rooms` can be imported there.
 * Also runs before npm packs the repository, including installations from a git URL.
 */

await Promise.all([
  import("./main.ts"),
  import("../../clients/typescript/build.ts"),
  compile("clients/concordance/tsconfig.build.json"),
  compile("packages/rooms/tsconfig.build.json"),
]);
