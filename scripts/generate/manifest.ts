import { hash } from "node:crypto";
import { filesBelow, hashOfSources } from "./files.ts";

/** Returns the hashes of the generator's inputs and of its output, which show the cause of a difference. */
export function buildManifest(root: string, generated: ReadonlyMap<string, string>): Record<string, unknown> {
  const paths = ["spec", "scripts/generate", "packages/docs-page"].flatMap((folder) => filesBelow(root, folder));
  const hashOf = (...patterns: RegExp[]) =>
    hashOfSources(
      root,
      paths.filter((path) => patterns.some((pattern) => pattern.test(path))),
    );
  return {
    generatedBy: "npm run generate",
    spec: hashOf(/\.tsp$|introduction\.md$|^spec\/gateway\/.+\.js$/, /^spec\/examples\/.+\.json$/),
    generator: hashOf(/^(scripts\/generate|spec\/protocol|packages\/docs-page)\/.+\.(js|ts)$/, /^spec\/example-loader\.ts$/),
    files: Object.fromEntries([...generated].map(([path, content]): [string, string] => [path, hash("sha256", content)]).sort()),
  };
}
