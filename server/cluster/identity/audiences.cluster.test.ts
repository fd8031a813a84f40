import { expect, test } from "vitest";
import { createLogger } from "../../core/observability/logger.ts";
import { AudienceGuard, audienceFile, readAudiences } from "../../identity/people/auth/audience-guard.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("of two first tokens at two gateways, one decides the audience for both", async () => {
  const cluster = await startTestCluster();
  const options = {
    configured: null,
    issuer: "https://issuer.example",
    file: audienceFile(cluster.filesDir),
    logger: createLogger("silent"),
  };
  const open = async () => AudienceGuard.open({ ...options, gateways: (await cluster.start()).cluster, clock: () => performance.now() });
  const guards = await Promise.all([open(), open()]);
  const enter = (guard: AudienceGuard, audience: string) => guard.admit([audience], async () => audience).catch(({ code }) => code);
  const outcomes = await Promise.all(guards.map((guard, index) => enter(guard, `application-${index}`)));
  const chosen = outcomes.filter((outcome) => outcome !== "AUTH_FAILED");
  expect(await readAudiences(options.file)).toEqual({ [options.issuer]: chosen });
  expect(await Promise.all(guards.map((guard) => enter(guard, chosen[0])))).toEqual([...chosen, ...chosen]);
});
