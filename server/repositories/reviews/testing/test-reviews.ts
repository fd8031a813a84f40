import { tmpdir } from "node:os";
import { expect } from "vitest";
import type { AcpAgent, Review, ReviewPage } from "../../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { SHELL_AGENT } from "../../../agents/sandbox/testing/shell-agent-entry.ts";
import type { ScriptedTurn } from "../../../agents/testing/scripted-agents.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { CORRECT, check, comparisonClient, PATIENT, slug, TEST_COMMAND } from "../../comparisons/testing/test-comparisons.ts";
import { FIX_INTRODUCTION } from "../review-texts.ts";

/** `author` runs its prompt in a shell, and the repository's `fix.sh` for findings. `reviewer` runs `review.sh`. Both get `$PROMPT`. */
export function reviewTeam(fields: Partial<AcpAgent> = {}): Record<string, AcpAgent> {
  const agent = (SCRIPT: string) => ({ ...SHELL_AGENT, ...fields, env: { SCRIPT, LOADS_SESSION: "1" } });
  return {
    author: agent(`case $PROMPT in *"${FIX_INTRODUCTION}"*) sh fix.sh;; *) eval "$PROMPT";; esac`),
    reviewer: agent("sh review.sh"),
  };
}

/** Replaces spaces with hyphens, but misses repeated ones. */
export const FLAWED_WORK = `printf '${slug('tr A-Z a-z | tr " " -')}' > slug.sh`;
export const FIX = `printf '${CORRECT}' > slug.sh`;

/** Tests of claims about `FLAWED_WORK`, by the texts of the claims. */
export const TRUE_CLAIM = { "Repeated spaces become repeated hyphens.": check("a  b", "a-b") };
export const FOUR_CLAIMS = {
  "Capitals stay.": check("A B", "a-b"),
  "The name is unclear.": null,
  "Tabs stay.": "if then\n",
  ...TRUE_CLAIM,
};

/** Returns a script that writes the tests of claims, and prints the answer. */
export function reviewScript(claims: Readonly<Record<string, string | null>>): string {
  const tests = Object.values(claims).map((source, index) =>
    source === null ? "" : `printf '%s' '${source}' > tests/claim-${index}.sh\n`,
  );
  const findings = Object.entries(claims).map(([claim, source], index) => ({
    ...{ path: "slug.sh", line: 1, severity: source === null ? "low" : "medium", claim },
    ...(source !== null && { testPath: `tests/claim-${index}.sh` }),
  }));
  return `${tests.join("")}printf '%s' '${JSON.stringify({ findings })}'\n`;
}

export function reviewedFiles({ review = reviewScript(TRUE_CLAIM), fix = FIX } = {}): Record<string, string> {
  return { "slug.sh": slug("tr A-Z a-z"), "tests/lower.sh": check("Ab", "ab"), "review.sh": review, "fix.sh": fix };
}

/** Completes a turn with findings, which have defaults for their required fields. */
export function answerWith(turn: ScriptedTurn, findings: readonly object[]): void {
  turn.output.text(
    JSON.stringify({ findings: findings.map((fields) => ({ path: "a.txt", severity: "low", claim: "Wrong.", ...fields })) }),
  );
  turn.succeed();
}

export function labelsOf({ findings }: Review): string[] {
  return findings.map(({ number, proof, status }) => `${number} ${proof} ${status}`);
}

export function reviewClient(gateway: { readonly url: string }, token?: string) {
  const { call, post, events } = comparisonClient(gateway, token);
  const list = async (sessionId: string) => (await call<ReviewPage>("GET", `/sessions/${sessionId}/reviews`)).items;
  const run = (sessionId: string, text: string) => post<{ turnId: string }>("/turns", { sessionId, text });
  return {
    ...{ call, events, list, run },
    post: post<Review>,
    /** Returns the ID of a session in which `author` has done `FLAWED_WORK`. @param settings of its repository */
    async open(scripts: Parameters<typeof reviewedFiles>[0] = {}, settings: object = {}): Promise<string> {
      const { id: repositoryId } = await post("/repositories", {
        kind: "folder",
        location: await createRepository(reviewedFiles(scripts)),
      });
      expect((await call("PATCH", `/repositories/${repositoryId}`, { testCommand: TEST_COMMAND, ...settings })).code).toBeUndefined();
      const { id } = await post("/sessions", { agentType: "author", source: { repositoryId } });
      await run(id, FLAWED_WORK);
      return id;
    },
    /** Waits until the newest review of a session has a state. */
    async until(sessionId: string, state: Review["state"] = "ready"): Promise<Review> {
      let last: Review | undefined;
      const read = async () => {
        [last] = await list(sessionId);
        return last?.state === state || JSON.stringify(last);
      };
      await expect.poll(read, PATIENT).toBe(true);
      return last as Review;
    },
  };
}

/** Returns a client of a new gateway with some agents and variables. */
export async function startReviewing(agents = reviewTeam({ outlivesGateway: false }), env: Record<string, string> = {}) {
  const catalogue = new AgentCatalogue(agents);
  const gateway = await startTestGateway({ catalogue, env, config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } });
  return { gateway, ...reviewClient(gateway) };
}
