import { isCurrent } from "../../packages/bundle/bundle.js";
import { fileOf, TEST_PROGRAMS } from "../build/bundles.ts";

/** Returns the file that starts one of the `TEST_PROGRAMS`: its bundle if that is up to date. */
export function programFile(path: string): string {
  return fileOf(path, isCurrent(TEST_PROGRAMS.folder) ? [TEST_PROGRAMS] : []);
}
