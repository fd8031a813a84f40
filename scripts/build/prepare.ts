import { updateBundle } from "./bundle.ts";
import { PRODUCTS, ROOT } from "./bundles.ts";
import { compile } from "./compile.ts";
import { installGithubDescription } from "./github-description.ts";
import { isForCheckout } from "./npm-purpose.ts";
import { updateWebFolder, WEB_FOLDERS } from "./web/update.ts";

/*
 * Builds what a checkout uses: the bundles, the console, `/docs`, and the packages `@diminuendo/sdk`, `@diminuendo/concordance` and
 * `@diminuendo/rooms`. The script `build` of each adds what only its package needs, such as the SDK's declarations for CommonJS.
 * It also gets the description of GitHub's API, so that tests need no network.
 *
 * npm also runs `prepare`, and no other script, before it packs the repository for an installation from a git URL.
 */

const CLIENTS = ["clients/typescript", "clients/concordance", "packages/rooms"];

if (isForCheckout(process.env, ROOT)) {
  await Promise.all([
    ...PRODUCTS.map(updateBundle),
    ...WEB_FOLDERS.map(updateWebFolder),
    ...CLIENTS.map((folder) => compile(`${folder}/tsconfig.build.json`)),
    installGithubDescription(),
  ]);
} else {
  await import("./main.ts");
}
