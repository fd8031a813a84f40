import { updateBundle } from "../build/bundle.ts";
import { BUNDLES } from "../build/bundles.ts";
import { installGithubDescription } from "../build/github-description.ts";
import { updateWebFolder, WEB_FOLDERS } from "../build/web/update.ts";

// Runs before each suite.
await Promise.all([...BUNDLES.map(updateBundle), ...WEB_FOLDERS.map(updateWebFolder), installGithubDescription()]);
