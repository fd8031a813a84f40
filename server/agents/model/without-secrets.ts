import type { SecretValues } from "../../core/security/secret-values.ts";
import type { ToolSet } from "./tool-set.ts";

/** Removes secrets from the results of tools, which the model's provider receives. */
export function withoutSecrets(tools: ToolSet, secrets: SecretValues): ToolSet {
  if (secrets.isEmpty) return tools;
  return {
    list: () => tools.list(),
    announce: (call, output) => tools.announce(call, output),
    call: async (...call) => secrets.removeFrom(await tools.call(...call)),
    close: () => tools.close(),
  };
}
