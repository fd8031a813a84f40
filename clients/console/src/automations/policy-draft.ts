import type { AutomationPolicy } from "#sdk";

/** A policy as the editor shows it. Texts are empty for the defaults. */
export interface PolicyDraft {
  readonly permissions: Required<AutomationPolicy>["permissions"] | "";
  readonly questions: Required<AutomationPolicy>["questions"] | "";
  readonly git: Required<AutomationPolicy>["git"] | "";
  readonly hosts: string;
}

/** Returns a policy for the editor. Pure. */
export function policyDraft({ permissions, questions, git, hosts }: AutomationPolicy = {}): PolicyDraft {
  return {
    permissions: permissions ?? "",
    questions: questions ?? "",
    git: git ?? "",
    hosts: hosts === undefined ? "" : hosts.join(", ") || "none",
  };
}

/** Returns the policy for a request. Pure. */
export function enteredPolicy({ permissions, questions, git, hosts }: PolicyDraft): AutomationPolicy {
  const entries = hosts.split(/[\s,]+/).filter((entry) => entry !== "");
  return {
    ...(permissions && { permissions }),
    ...(questions && { questions }),
    ...(git && { git }),
    ...(entries.length > 0 && { hosts: entries }),
  };
}
