import { compile } from "./compile.ts";

/*
 * Runs after `npm ci` in a checkout, so that `@diminuendo/sdk`, `@diminuendo/concordance` and `@diminuendo/rooms` can be imported there.
 * Also runs before npm packs the repository, including installations from a git URL.
 */

await Promise.all([
  import("./main.ts"),
  compile("clients/typescript/tsconfig.build.json"),
  compile("clients/concordance/tsconfig.build.json"),
  compile("packages/rooms/tsconfig.build.json"),
]);
