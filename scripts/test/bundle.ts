import { updateBundle } from "../build/bundle.ts";
import { BUNDLES } from "../build/bundles.ts";
import { updateWebFolder, WEB_FOLDERS } from "../build/web/update.ts";
import { installGithubDescription } from "./github-description.ts";

// Runs before each suite.
await Promise.all([...BUNDLES.map(updateBundle), ...WEB_FOLDERS.map(updateWebFolder), installGithubDescription()]);
