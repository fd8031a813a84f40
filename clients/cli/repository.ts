import type { RepositoryReference } from "#sdk";
import { UsageError } from "./errors.ts";

/** Reads the value of `--repository`. @throws UsageError */
export function readRepository(text: string): RepositoryReference {
  const [, owner = "", name = "", ref] = /^([^/@]+)\/([^/@]+)(?:@(.+))?$/.exec(text) ?? [];
  if (owner === "") throw new UsageError(`--repository: ${text} is not a repository. Write it like acme/website or acme/website@main.`);
  return { owner, name, ...(ref === undefined ? {} : { ref }) };
}
