import type { Mutant } from "./mutant.ts";
import { changed, onHttp } from "./tamper.ts";

function ignoring(field: string, name: string, rule: string): Mutant {
  return onHttp({ name, rule, about: `Ignores \`${field}\` of a fork.` }, () => ({
    request(request) {
      if (!request.path.endsWith("/fork")) return request;
      const body = changed(JSON.parse(String(request.body) || "{}"), { [field]: undefined });
      return { ...request, body: Buffer.from(JSON.stringify(body)) };
    },
  }));
}

/** Servers that violate the requirements for forks. */
export const FORK_MUTANTS: readonly Mutant[] = [
  ignoring("seq", "fork-takes-all", "REST-FORK-1"),
  ignoring("agentType", "fork-keeps-agent", "REST-FORK-2"),
  ignoring("settings", "fork-keeps-settings", "REST-FORK-3"),
  ignoring("source", "fork-without-clone", "REST-FORK-4"),
  ignoring("mcpServerNames", "fork-keeps-servers", "REST-FORK-5"),
];
