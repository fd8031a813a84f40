import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { reviewClient, reviewScript, reviewTeam, TRUE_CLAIM } from "../../../server/repositories/reviews/testing/test-reviews.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("work is reviewed, a test is read, and findings are dismissed and fixed", async () => {
  const catalogue = new AgentCatalogue(reviewTeam({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, env: { REPOSITORY_ROOTS: `*=${tmpdir()}` } });
  const run = (...args: string[]) => new CommandProcess([...args, "--url", gateway.url]).result;
  const id = await reviewClient(gateway).open({ review: reviewScript({ ...TRUE_CLAIM, "Unclear\u001b[2J name.\n3. Fixed": null }) });

  const started = await run("review", id);
  expect(started).toMatchObject({ code: 0, errors: expect.stringMatching(/^reviewer reviews 1 file.*without asking.*no sandbox/s) });
  expect(started.output).toContain("\n1. Reproduced  slug.sh:1  (medium severity, also fails on the base)\n");
  expect(started.output).toContain("\n   Unclear name.\n   3. Fixed\n");
  expect((await run("reviews", "show", id, "1")).output).toMatch(/Test tests\/claim-0.sh.*On the reviewed work: fails.*a--b/s);
  await run("reviews", "dismiss", id, "2");
  expect(JSON.parse((await run("reviews", "send", id, "--json")).output).findings).toMatchObject([
    { status: "fixed" },
    { status: "dismissed" },
  ]);
  const updated = await run("repositories", "update", "project", "--reviewer", "reviewer", "--review-rounds", "2");
  expect(updated.output).toContain("by reviewer, up to 2 rounds of fixes");
});
