import { registerHooks } from "node:module";
import { TEST_BUNDLE } from "../../../scripts/test/bundle-folder.js";

/* Runs `diminuendo.js` with the bundles of its programs; see `scripts/build/test-bundle.ts`. */

const PROGRAM = /^file:.*\/(clients\/cli\/(?:main|chat|acp\/main))\.ts$/;

const hooks = registerHooks({
  resolve(specifier, context, nextResolve) {
    const name = PROGRAM.exec(specifier)?.[1];
    if (name === undefined) return nextResolve(specifier, context);
    hooks.deregister();
    return nextResolve(new URL(`${name}.bundle.js`, TEST_BUNDLE).href, context);
  },
});
await import("../diminuendo.js");
