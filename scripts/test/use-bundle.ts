import { enableCompileCache, registerHooks } from "node:module";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { isCurrent } from "../../packages/bundle/bundle.js";
import { BUNDLES, relocate } from "../build/bundles.ts";
import { recordDenials } from "./denials.ts";

/*
 * Lets gateways in a test's own process start the bundled threads, hosts and agents, if their bundle is up to date, and record their
 * denials.
 */

enableCompileCache();
const bundles = BUNDLES.filter(({ folder }) => isCurrent(folder));
registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (loaded.format !== "module-typescript") return loaded;
    const file = fileURLToPath(url);
    return { ...loaded, source: relocate(recordDenials(String(loaded.source), file), file, dirname(file), bundles) };
  },
});
