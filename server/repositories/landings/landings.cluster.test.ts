import { expect, test } from "vitest";
import { useBucketClusters } from "../../cluster/testing/seaweedfs-cluster.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { startClusteredLanding } from "./testing/clustered-landings.ts";
import { entriesOf } from "./testing/gates.ts";
import { ADD_CALLER, RENAME, TEST_COMMAND, USE_NEW_NAME } from "./testing/test-landings.ts";

const startCluster = useBucketClusters();

test.each(["SIGTERM", "SIGKILL"] as const)("a landing moves to a new worker after %s in its test, repair and push", async (signal) => {
  const { folder, gates, location, remote, replaceWorker, api, repository } = await startClusteredLanding(startCluster);
  const repair = `${gates.at("repair")}; ${USE_NEW_NAME}; sed -i '/^[<=>]/d' notes.txt`;
  const id = await api.work(repository.id, `${ADD_CALLER}; echo Two >> notes.txt`, repair);
  await sh(folder, `git clone -q ${location} .; ${RENAME}; echo One >> notes.txt; git commit -qam Rename; git push -q`);

  const points = ["repair", "test", "push"];
  for (const point of points) gates.close(point);
  await api.land(id);
  for (const point of points) {
    await gates.reached(point, () => api.latest(id));
    await replaceWorker(signal);
  }
  expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 1, commit: await sh(remote, "git rev-parse main") });
  expect(await entriesOf(remote)).toEqual(["Rename", "Work"]);
  expect(await sh(folder, `git pull -q; ${TEST_COMMAND}; cat notes.txt`)).toBe("Notes\nTwo\nOne");
  await expect.poll(() => api.call("GET", `/sessions/${id}`), PATIENT).toMatchObject({ archived: true, landing: { state: "landed" } });
});

test("landings on different workers share a run", async () => {
  const { cluster, gates, remote, ofWorker, api, repository } = await startClusteredLanding(startCluster);
  const ids = [await api.work(repository.id, "touch a"), await api.work(repository.id, "touch b")];
  await cluster.spawn(ofWorker);
  for (const name of "cde") ids.push(await api.work(repository.id, `touch ${name}`));
  gates.close("test");
  for (const [index, id] of ids.entries()) {
    await api.land(id, { commitMessage: "abcde".charAt(index) });
    await gates.reached("test");
  }
  gates.open("test");
  for (const id of ids.slice(1)) expect(JSON.stringify((await api.until(id)).steps)).toContain("for 4 landings together");
  expect(await entriesOf(remote)).toEqual([..."abcde"]);
});
