import type { PermissionRule } from "#sdk";

/** Returns the pattern of a permission rule, with an ellipsis for the rest of a command. */
export function ruleText({ scope, pattern }: PermissionRule): string {
  return scope === "prefix" ? `${pattern} …` : pattern;
}
