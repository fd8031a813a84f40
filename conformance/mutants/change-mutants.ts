import type { Mutant } from "./mutant.ts";
import { onHttp } from "./tamper.ts";

/** Servers that violate the requirements for the changes of sessions. */
export const CHANGE_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "delivery-of-nothing", rule: "REST-CHANGES-1", about: "Reports a delivery for a session without a repository." }, () => ({
    answer: ({ method, path }, answer) =>
      method === "POST" && answer.status === 409 && /\/sessions\/[^/]+\/deliveries$/.test(path)
        ? { ...answer, status: 200, body: JSON.stringify({ how: "apply" }) }
        : answer,
  })),
];
