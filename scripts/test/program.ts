import { fileURLToPath } from "node:url";
import { bundledGateway, TEST_BUNDLE } from "./bundle-folder.js";

/** Returns the file that starts a program: its bundle if that is up to date. @param path a program of `scripts/build/test-bundle.ts` */
export function programFile(path: string): string {
  const isBundled = bundledGateway() !== null;
  return fileURLToPath(isBundled ? new URL(path.replace(/\.ts$/, ".js"), TEST_BUNDLE) : new URL(`../../${path}`, import.meta.url));
}
