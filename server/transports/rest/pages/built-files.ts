import { isCurrent } from "../../../../packages/bundle/bundle.js";
import type { Logger } from "../../../core/observability/logger.ts";

/** Folder of the console, which `npm run prepare` builds. */
export const BUILT_CONSOLE = new URL("../../../dist/console/", import.meta.url);
/** Folder of the built files of `/docs`. */
export const BUILT_DOCS = new URL("../../../dist/docs/", import.meta.url);

/** Logs a warning if a folder is missing, or if its sources have changed. It looks at each source, so call it once, on first use. */
export function warnIfOutdated(folder: URL, logger: Logger): void {
  if (!isCurrent(folder))
    logger.warn({ folder: folder.pathname }, "built files are missing or outdated; run `npm run prepare` and restart");
}
