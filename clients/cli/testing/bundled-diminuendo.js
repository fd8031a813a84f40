import { registerHooks } from "node:module";

/* Runs `diminuendo.js` with the bundles of its programs; see `scripts/build/bundles.ts`. */

const PROGRAM = /^file:.*\/(clients\/cli\/(?:main|chat|acp\/main))\.ts$/;

const hooks = registerHooks({
  resolve(specifier, context, nextResolve) {
    const name = PROGRAM.exec(specifier)?.[1];
    if (name === undefined) return nextResolve(specifier, context);
    hooks.deregister();
    return nextResolve(new URL(`../../../scripts/dist/${name}.js`, import.meta.url).href, context);
  },
});
await import("../diminuendo.js");
