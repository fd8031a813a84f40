import { hash } from "node:crypto";
import { bundled } from "../../concordance/startup/bundle.js";

/** A bundle contains paths of its checkout, and copies of a checkout may share `node_modules`. */
const CHECKOUT = hash("sha1", import.meta.url).slice(0, 8);

/** Folder of the bundled gateway that tests start; see `scripts/build/test-bundle.ts`. */
export const TEST_BUNDLE = new URL(`../../node_modules/.cache/test-bundle-${CHECKOUT}/`, import.meta.url);

/**
 * Returns the URL of the bundled gateway, or null if there is none or its sources have changed.
 *
 * @returns {string | null}
 */
export function bundledGateway() {
  return bundled("server/serve", TEST_BUNDLE);
}
