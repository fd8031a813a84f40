import { expect, test } from "vitest";
import { useBucketClusters } from "../../../cluster/testing/seaweedfs-cluster.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { startClusteredLanding } from "../testing/clustered-landings.ts";
import { entriesOf } from "../testing/gates.ts";

const startCluster = useBucketClusters();

test("tasks move to a new worker during a turn, a review and the push that they wait for, and each completes once", async () => {
  const { gates, remote, replaceWorker, api, repository } = await startClusteredLanding(startCluster);
  const points = ["turn", "review", "push"];
  for (const point of points) gates.close(point);
  const first = await api.task(repository.id, `${gates.at("turn")}; echo First > first.txt`, { commitMessage: "First" });
  const second = await api.task(repository.id, "cat first.txt >> notes.txt", { commitMessage: "Second", after: [first] });
  for (const point of points) {
    await gates.reached(point, () => api.call("GET", "/landings"));
    await expect.poll(() => api.latest(second)).toMatchObject({ state: "waiting", waitsFor: first });
    await replaceWorker("SIGKILL");
  }
  for (const id of [first, second]) {
    expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 0 });
    expect(await api.events(id, "turn_complete")).toHaveLength(1);
  }
  expect(await api.events(second, "turn_started")).toHaveLength(1);
  expect([await entriesOf(remote), await sh(remote, "git show main:notes.txt")]).toEqual([["First", "Second"], "Notes\nFirst"]);
});
