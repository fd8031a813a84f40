import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { fakeDiskSpace } from "../../server/test/fixtures/disk-space.ts";
import { createRepository, registerRepository, runShell, shellAgents } from "../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../server/test/fixtures/test-gateway.ts";
import { range, useSample } from "../test/sample.ts";

/* A month of a server. Each person begins a session every fifth day, and archives every other one. An automation runs every hour. */

const sample = useSample();
const [PEOPLE, DAYS, RUNS_A_DAY] = [sample.size(2, 50), sample.size(10, 30), sample.size(1, 24)];
const DAY_MS = 86_400_000;
const DEPENDENCIES_KIB = 16_384;
const SETUP = `mkdir node_modules && head -c ${DEPENDENCIES_KIB * 1024} /dev/zero | split -b 1m - node_modules/ && echo example > .env`;
const STATE = "git status --porcelain --ignored; cat .env; cksum src/* node_modules/*";
const OWNER = "acme~person-0";

const kibOf = (folder: string) => Number.parseInt(String(execFileSync("du", ["-sk", folder])), 10);

const realNow = Date.now;
const setDay = (day: number) => Object.assign(Date, { now: () => realNow() + Math.round((day - DAYS) * DAY_MS) });

async function openOn(dataDir: string, day: number) {
  setDay(day);
  const gateway = await startTestGateway({
    dataDir,
    now: () => Date.now(),
    withTokens: true,
    catalogue: shellAgents(),
    env: { REPOSITORY_ROOTS: `*=${join(dataDir, "..")}` },
  });
  const api = async (token: string, path: string, body?: object) => {
    const response = await gateway.request(body ? "POST" : "GET", `/api/v1/${path}`, { token, body });
    const text = await response.text();
    expect(response.ok, text).toBe(true);
    return JSON.parse(text);
  };
  const shell = async (token: string, id: string, command: string) => {
    const client = await gateway.connect(token);
    await client.join(id);
    return runShell(client, id, command).finally(() => client.close());
  };
  return { gateway, api, shell };
}

test("the disk use follows the active sessions, and every session continues with its files", { timeout: 7_200_000 }, async () => {
  onTestFinished(() => void Object.assign(Date, { now: realNow }));
  fakeDiskSpace();
  const layout = new Layout(await temporaryFolder());
  const sources = range(0, 20).map((file) => [`src/${file}.js`, `${file}\n`.repeat(2000)]);
  const location = await createRepository({ ".gitignore": "node_modules\n.env\n", ...Object.fromEntries(sources) });
  let today = await openOn(layout.root, 0);
  const source = { repositoryId: (await registerRepository(today.gateway, { kind: "folder", location, setupCommand: SETUP }, OWNER)).id };
  const { id: projectId } = await today.api(OWNER, "projects", { name: "Website", agentType: "shell", source });
  const hourly = await today.api(OWNER, "automations", { name: "Hourly", projectId, prompt: "ls node_modules/aa" });
  const sessions: { id: string; token: string; day: number; isArchived: boolean; files: string }[] = [];
  const ofRuns: string[] = [];
  const isWhole = (id: string) => !existsSync(layout.reduction(id)) || existsSync(layout.unfinishedReduction(id));

  for (const day of range(0, DAYS)) {
    const { gateway, api, shell } = today;
    for (const person of range(0, PEOPLE).filter((one) => one % 5 === day % 5)) {
      const [token, isArchived] = [`acme~person-${person}`, sessions.length % 2 === 1];
      const { id } = await api(token, "sessions", { agentType: "shell", name: `Task ${sessions.length + 1}`, source });
      sessions.push({ id, token, day, isArchived, files: await shell(token, id, `echo ${id} | tee -a .env >> src/1.js; ${STATE}`) });
      if (isArchived) await api(token, `sessions/${id}/archive`, {});
    }
    for (const hour of range(0, RUNS_A_DAY)) {
      setDay(day + hour / 24);
      await api(OWNER, `automations/${hourly.id}/run`, {});
      const run = async () => (await api(OWNER, `automations/${hourly.id}/runs?limit=1`)).items[0];
      await expect.poll(run, { interval: 250 }).toMatchObject({ status: "succeeded" });
      ofRuns.push((await run()).sessionId);
    }
    const active = sessions.filter((one) => !one.isArchived && (day - one.day) * DAY_MS < LIMITS.workspaceIdle).map(({ id }) => id);
    const all = [...sessions.map(({ id }) => id), ...ofRuns];
    await expect.poll(() => all.filter(isWhole)).toEqual(active);
    await gateway.close();
    console.log(`Day ${day + 1}: ${all.length} sessions, ${active.length} active, ${Math.round(kibOf(layout.root) / 1024)} MiB`);
    expect(kibOf(layout.sessions)).toBeLessThan(DEPENDENCIES_KIB * (active.length + 0.05 * all.length));
    // The start runs the daily upkeep.
    today = await openOn(layout.root, day + 1);
  }

  for (const { id, token, isArchived, files } of sessions) {
    if (isArchived) await today.api(token, `sessions/${id}/unarchive`, {});
    expect(await today.shell(token, id, STATE)).toBe(files);
    await today.api(token, `sessions/${id}/archive`, {});
  }
});
