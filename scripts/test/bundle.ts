import { updateBundle } from "../build/bundle.ts";
import { BUNDLES } from "../build/bundles.ts";

// Runs before each suite.
await Promise.all(BUNDLES.map(updateBundle));
