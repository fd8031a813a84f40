import { bundleForTests } from "../build/test-bundle.ts";
import { TEST_BUNDLE } from "./bundle-folder.js";

// Runs before each suite.
await bundleForTests(TEST_BUNDLE);
