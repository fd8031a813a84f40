import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { DurableEvent } from "../../../../generated/gateway/types.ts";
import { eventually } from "../../../../scripts/test/eventually.ts";
import { useSample } from "../../../../scripts/test/sample.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { SHELL_AGENT } from "../../../agents/sandbox/testing/shell-agent-entry.ts";
import { locateData } from "../../../app/commands/backup/run-command.ts";
import { backupOf, diminuendo, restored } from "../../../app/commands/backup/testing/backup-commands.ts";
import { ADA, apiOf, GIL } from "../../../features/tenants/testing/test-tenants.ts";
import type { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { GitServer, registerRepository } from "../../../test/fixtures/git-repository.ts";
import { seededRandom } from "../../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startFaultyBucket } from "../../testing/faulty-bucket.ts";
import { useBucketClusters } from "../../testing/seaweedfs-cluster.ts";

const startCluster = useBucketClusters();
const sample = useSample();
const ROUNDS = sample.size(6, 60, "ROUNDS");
/** Runs the last line of a prompt, because notes of the gateway may precede it. */
const SCRIPT = 'eval "$(printf %s "$PROMPT" | tail -n 1)"';
const AGENTS = { shell: { ...SHELL_AGENT, env: { SCRIPT }, outlivesGateway: false } };

/** A file or a commit that the cluster has acknowledged. */
interface Change {
  readonly name: string;
  readonly isCommit: boolean;
  readonly wasWarned: boolean;
  /** Set if it had a warning, and a disk was lost afterwards. */
  mayBeLost: boolean;
}

/** A session, and the changes that were acknowledged to its user. */
class Work {
  readonly changes: Change[] = [];
  readonly id: string;
  readonly #api: ReturnType<typeof apiOf>;
  readonly #events: DurableEvent[] = [];
  readonly #onWaiting: () => void;

  /** @param onWaiting is called while a turn waits for a worker */
  constructor(api: ReturnType<typeof apiOf>, id: string, onWaiting: () => void) {
    this.#api = api;
    this.id = id;
    this.#onWaiting = onWaiting;
  }

  async events(): Promise<DurableEvent[]> {
    for (;;) {
      const { body } = await this.#api("GET", `sessions/${this.id}/events?limit=200&afterSeq=${this.#events.at(-1)?.seq ?? 0}`);
      this.#events.push(...body.items);
      if (body.items.length < 200) return this.#events;
    }
  }

  /** Returns the output of a command; null unless its turn completes. */
  async run(text: string): Promise<string | null> {
    const { body } = await this.#api("POST", `sessions/${this.id}/turns`, { text });
    if (body.turnId === undefined) return null;
    const isEnd = (event: DurableEvent) =>
      /^turn_(complete|error|stopped)$/.test(event.type) && "turnId" in event && event.turnId === body.turnId;
    const end = await eventually(async () => {
      const events = await this.events();
      const last = events.at(-1);
      if (last?.type === "agent.starting" && last.isWaiting) this.#onWaiting();
      return events.find(isEnd) ?? expect.fail("The turn has not ended.");
    });
    return end.type === "turn_complete" ? end.finalText : null;
  }

  async change(kind: "turn" | "save" | "commit", name: string): Promise<void> {
    const before = (await eventually(() => this.events())).length;
    const requests = {
      turn: async () => (await this.run(`echo > ${name} && echo written`))?.startsWith("written"),
      save: async () => {
        const headers = { "content-type": "application/octet-stream" };
        return (await this.#api("PUT", `sessions/${this.id}/files/raw?path=${name}`, name, headers)).status < 300;
      },
      commit: async () => {
        const tree = (await this.#api("GET", `sessions/${this.id}/changes`)).body.to;
        return (await this.#api("POST", `sessions/${this.id}/commits`, { message: name, tree })).status === 200;
      },
    };
    if (!(await requests[kind]())) return;
    const wasWarned = (await this.events()).slice(before).some(({ type }) => type === "files_unstored");
    this.changes.push({ name, isCommit: kind === "commit", wasWarned, mayBeLost: false });
  }
}

test("acknowledged turns, saves and commits survive kills, lost disks, outages, drains and backups", {
  timeout: 120_000 + ROUNDS * 30_000,
}, async () => {
  const random = seededRandom(sample.seed);
  const pick = <Item>(items: readonly Item[]) => items[random(items.length)] as Item;
  const [cluster, server, agentsFile] = [await startCluster(), await GitServer.start(), join(await temporaryFolder(), "agents.json")];
  const bucket = await startFaultyBucket(cluster.env["OBJECTS_URL"] ?? "");
  await writeFile(agentsFile, JSON.stringify(AGENTS));
  const env = { OBJECTS_URL: bucket.url, INTEGRATION_NETWORKS: "127.0.0.1" };
  const front = await cluster.start({ withTokens: true, catalogue: new AgentCatalogue(AGENTS), env: { ...env, GATEWAY_ROLE: "front" } });
  // Workers verify no tokens, so any URL serves as their issuer.
  const ofWorker = {
    ...env,
    GATEWAY_ROLE: "worker",
    DEV_MODE: "false",
    AUTH_URL: server.url,
    AUTH_AUDIENCE: "*",
    AGENTS_FILE: agentsFile,
    DRAIN_TIME: "1000",
  };
  const startWorker = () => cluster.spawn({ ...ofWorker, HOST: "127.0.0.1" });
  const workers = await Promise.all([startWorker(), startWorker()]);
  const location = await server.add("acme/shop");
  /** A session waits for its lost disk for as long as the bucket is absent. */
  const endAbsence = () => {
    if (bucket.state === "absent") bucket.state = "working";
  };
  const begin = async (token: string) => {
    const [api, { id: repositoryId }] = [apiOf(front.url, token), await registerRepository(front, { kind: "git", location }, token)];
    await expect.poll(async () => (await api("GET", `repositories/${repositoryId}`)).body.state).toBe("ready");
    const work = new Work(api, (await api("POST", "sessions", { agentType: "shell", source: { repositoryId } })).body.id, endAbsence);
    expect(await work.run("echo ready")).toBe("ready\n");
    return work;
  };
  const sessions = await Promise.all([ADA, GIL].map(begin));
  const changes = () => sessions.flatMap((work) => work.changes);

  const replace = async (worker: GatewayProcess) => {
    await cluster.declareGone(worker);
    await rm(worker.dataDir, { recursive: true, force: true, maxRetries: 5 });
    // Sessions wait for their disk for 30 seconds.
    await cluster.query("UPDATE gateways SET last_beat_at = now() - interval '1 minute' WHERE gone");
    endAbsence();
    workers[workers.indexOf(worker)] = await startWorker();
  };
  const faults = {
    async lose(worker: GatewayProcess) {
      await worker.kill();
      for (const change of changes()) change.mayBeLost ||= change.wasWarned;
      await replace(worker);
    },
    async crash(worker: GatewayProcess) {
      await worker.kill();
      await cluster.declareGone(worker);
      await worker.restart();
    },
    async drain(worker: GatewayProcess) {
      const { code, errors } = await diminuendo(worker.dataDir, ["drain"]);
      if (code !== 0) {
        expect([sessions.some(({ id }) => errors.includes(id)), worker.hasEnded], errors).toEqual([true, false]);
        bucket.state = "working";
      }
      expect(await worker.ended()).toBe(0);
      await replace(worker);
    },
    async backup() {
      const backup = await backupOf("", await locateData(cluster.env, undefined)).catch((error: Error) => error);
      if (backup instanceof Error) return expect(backup.message).toMatch(new RegExp(sessions.map(({ id }) => id).join("|")));
      const { dataDir } = await restored(backup.file);
      for (const { id, changes } of sessions) {
        const files = changes.filter(({ isCommit, mayBeLost }) => !isCommit && !mayBeLost);
        expect(files.filter(({ name }) => !existsSync(join(dataDir, "sessions", id, "workspace", name)))).toEqual([]);
      }
    },
  };
  const ownerOf = async ({ id }: Work) => {
    const [claim] = await cluster.query<{ owner: string }>("SELECT owner FROM claims WHERE key = $1", [`session/${id}`]);
    return workers[(await Promise.all(workers.map(cluster.idOf))).indexOf(claim?.owner ?? "")] ?? workers[0];
  };

  const due: (keyof typeof faults)[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    // Each fault occurs before any is repeated.
    if (due.length === 0) due.push("lose", "crash", "drain", "backup");
    const [fault = "lose"] = due.splice(random(due.length), 1);
    bucket.state = round === 0 ? "working" : pick(["working", "absent", "read-only"] as const);
    const plans = sessions.map((work) => ({ work, kinds: [0, 1, 2].map(() => pick(["turn", "save", "commit"] as const)) }));
    const victim = pick(sessions);
    const follow = async ({ work, kinds }: (typeof plans)[number]) => {
      for (const [step, kind] of kinds.entries()) await work.change(kind, `${kind}-${round}-${step}`);
    };
    await Promise.all(plans.map(follow));
    await faults[fault](await ownerOf(victim));
  }

  bucket.state = "working";
  // Whatever has survived so far must reach the bucket without a further request.
  await expect.poll(() => cluster.query("SELECT FROM claims WHERE key LIKE 'unstored/%'")).toEqual([]);
  await Promise.all(workers.map((worker) => worker.kill()));
  await Promise.all([...workers].map(replace));
  for (const work of sessions) {
    const names = await eventually(async () => (await work.run("ls; git log --format=%s"))?.split("\n") ?? expect.fail("No listing."));
    const missing = work.changes.filter(({ name }) => !names.includes(name));
    expect(missing.filter(({ mayBeLost }) => !mayBeLost)).toEqual([]);
    if (missing.length > 0) expect((await work.events()).map(({ type }) => type)).toContain("files_lost");
    expect(work.changes.some(({ wasWarned }) => !wasWarned)).toBe(true);
  }
});
