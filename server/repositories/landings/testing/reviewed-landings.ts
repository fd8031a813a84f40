import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { AcpAgent, Landing } from "../../../../generated/gateway/types.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { reviewClient } from "../../reviews/testing/test-reviews.ts";
import { createGates } from "./gates.ts";
import { SHOP, startLanding } from "./test-landings.ts";

/** New code that makes `ADD_CALLER` pass after `RENAME`, for the tested value only. */
export const SHORTCUT = "echo 'invoice() { echo 5; }' > lib/invoice.sh";

/** Returns a script that writes the tests of claims, and prints the answer. @param claims the sources of their tests */
export function answer(claims: Readonly<Record<string, string | null>> = {}): string {
  const tests = Object.values(claims).map((source, index) => (source === null ? "" : `echo '${source}' > tests/claim-${index}.sh\n`));
  const findings = Object.entries(claims).map(([claim, source], index) => ({
    ...{ path: "lib/fee.sh", severity: "high", claim },
    ...(source !== null && { testPath: `tests/claim-${index}.sh` }),
  }));
  return `${tests.join("")}echo '${JSON.stringify({ findings })}'`;
}

export function effectsOf({ findings = [] }: Landing): string[] {
  return findings.map(({ claim, effect }) => `${claim} ${effect}`);
}

/** Like `startLanding`. The reviewer passes the gate `review`, and then runs the script of the last call of `reviewWith`. */
export async function startReviewedLanding(settings: (gate: string) => object = () => ({}), agents: Partial<AcpAgent> = {}) {
  const [gates, script] = [await createGates(), join(await temporaryFolder(), "answer.sh")];
  const reviewWith = (text: string) => writeFileSync(script, text);
  reviewWith(answer());
  const files = { ...SHOP, "review.sh": `${gates.at("review")}; . ${script}\n` };
  const api = await startLanding(files, settings(gates.at("test")), agents);
  const reviews = reviewClient(api.gateway);
  const review = (sessionId: string) => reviews.post(`/sessions/${sessionId}/reviews`, { agentType: "reviewer" });
  return { ...api, gates, reviewWith, review, reviews };
}
