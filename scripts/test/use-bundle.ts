import { enableCompileCache, registerHooks } from "node:module";
import { fileURLToPath } from "node:url";
import { withBundledPrograms } from "../build/test-bundle.ts";
import { bundledGateway, TEST_BUNDLE } from "./bundle-folder.js";

/* Lets gateways in a test's own process start the bundled threads, hosts and agents, if the bundle is up to date. */

enableCompileCache();
if (bundledGateway() !== null) {
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      if (loaded.format !== "module-typescript") return loaded;
      return { ...loaded, source: withBundledPrograms(String(loaded.source), fileURLToPath(url), TEST_BUNDLE) };
    },
  });
}
