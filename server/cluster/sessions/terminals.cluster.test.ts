import { expect, test } from "vitest";
import { TestTerminal } from "../../sessions/processes/testing/test-terminal.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { untilAll } from "../testing/process-states.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("a terminal is used through another gateway, outlives a restart of its own, and ends when that is declared gone", async () => {
  const cluster = await startTestCluster();
  const [owner, other] = await Promise.all([cluster.spawn({ SANDBOX: "off" }), cluster.start()]);
  const creator = await TestClient.connect(owner.url);
  const sessionId = await creator.createSession();
  await creator.join(sessionId);
  const first = await other.connect();
  await first.join(sessionId);
  const shell = await TestTerminal.open(other.url, first, sessionId);
  const pid = await shell.run("seq 40000 >&2; echo $$").then((text) => text.slice(text.lastIndexOf("\n") + 1));

  await owner.replace();
  const second = await other.connect();
  await second.join(sessionId);
  expect(await (await new TestTerminal(second, shell.target).attach()).run("echo $$")).toBe(pid);
  await cluster.declareGone(owner);
  await untilAll([Number(pid)], "ended");
});
