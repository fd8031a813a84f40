import { updateBundle } from "./bundle.ts";
import { PRODUCTS, ROOT } from "./bundles.ts";
import { compile } from "./compile.ts";
import { isForCheckout } from "./npm-purpose.ts";

/*
 * Builds what a checkout uses: the bundles, and the packages `@diminuendo/sdk`, `@diminuendo/concordance` and `@diminuendo/rooms`.
 * npm also runs `prepare`, and no other script, before it packs the repository for an installation from a git URL.
 */

if (isForCheckout(process.env, ROOT)) {
  await Promise.all([
    ...PRODUCTS.map(updateBundle),
    import("../../clients/typescript/build.ts"),
    compile("clients/concordance/tsconfig.build.json"),
    compile("packages/rooms/tsconfig.build.json"),
  ]);
} else {
  await import("./main.ts");
}
