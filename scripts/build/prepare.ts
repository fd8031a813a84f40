import { updateBundle } from "./bundle.ts";
import { PRODUCTS, ROOT } from "./bundles.ts";
import { compile } from "./compile.ts";
import { isForCheckout } from "./npm-purpose.ts";

/*
 * Builds what a checkout uses: the bundles, and the packages `@diminuendo/sdk`, `@diminuendo/concordance` and `@diminuendo/rooms`.
 * The script `build` of each adds what only its package needs, such as the SDK's declarations for OpenAPI and CommonJS.
 *
 * npm also runs `prepare`, and no other script, before it packs the repository for an installation from a git URL.
 */

const CLIENTS = ["clients/typescript", "clients/concordance", "packages/rooms"];

if (isForCheckout(process.env, ROOT)) {
  await Promise.all([...PRODUCTS.map(updateBundle), ...CLIENTS.map((folder) => compile(`${folder}/tsconfig.build.json`))]);
} else {
  await import("./main.ts");
}
