import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "./bundles.ts";

const LEGAL_FILE = /^(licen[cs]e|copying|notice)\b/i;

/**
 * Returns the licences and notices of the packages in a bundle, in the format of the console's `licenses.txt`.
 *
 * @param sources paths in the repository, in which the `package.json` of a package stands for all of its files
 */
export function licencesOf(sources: Iterable<string>): string {
  const sections = [...sources].filter((path) => path.includes("node_modules/")).map((path) => sectionOf(join(ROOT, path)));
  return `${["# Licenses", "This folder contains code of the following packages.", ...new Set(sections.sort())].join("\n\n")}\n`;
}

function sectionOf(manifest: string): string {
  const { name, version, license } = JSON.parse(readFileSync(manifest, "utf8")) as Record<string, string | undefined>;
  const texts = readdirSync(dirname(manifest), { withFileTypes: true })
    .filter((entry) => entry.isFile() && LEGAL_FILE.test(entry.name))
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), "utf8").trim());
  if (license === undefined && texts.length === 0) throw new Error(`The package ${name} has no licence, so it cannot be bundled.`);
  return [`## ${name} - ${version}${license === undefined ? "" : ` (${license})`}`, ...texts].join("\n\n");
}
