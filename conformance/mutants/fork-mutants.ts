import type { Mutant } from "./mutant.ts";
import { changed, onHttp } from "./tamper.ts";

function ignoringForkField(field: string, name: string, rule: string): Mutant {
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
  ignoringForkField("seq", "fork-takes-all", "REST-FORK-1"),
  ignoringForkField("agentType", "fork-keeps-agent", "REST-FORK-2"),
  ignoringForkField("settings", "fork-keeps-settings", "REST-FORK-3"),
  ignoringForkField("source", "fork-without-clone", "REST-FORK-4"),
  ignoringForkField("mcpServerNames", "fork-keeps-servers", "REST-FORK-5"),
];
