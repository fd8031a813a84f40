import { execFileSync } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { locateData } from "../../server/app/commands/backup/run-command.ts";
import { importFolder } from "../../server/cluster/move/import-folder.ts";
import { startS3Server } from "../../server/files/uploads/testing/s3-server.ts";
import { Postgres, postgresPrograms } from "../cluster/postgres.ts";
import { startGateway } from "./gateway.ts";
import { readData } from "./read-data.ts";
import { packFolder, RECORDED_KEYS, RELEASED, unpackFolder } from "./releases.ts";
import { restRequest, User } from "./user.ts";

/*
 * Records the database and the shared folder or bucket of a cluster, which later versions must open. Run it for a release that has a new format:
 *
 * node scripts/compatibility/record-cluster.ts cluster-2
 * node scripts/compatibility/record-cluster.ts bucket-2
 */

const [, , name = ""] = process.argv;
if (!/^(cluster|bucket)-\d+$/.test(name)) throw new Error("Missing name. Usage: node scripts/compatibility/record-cluster.ts cluster-2");
const root = await mkdtemp(join(tmpdir(), "cluster-"));
const [dataDir, filesDir] = [join(root, "data"), join(root, "files")];
const postgres = await Postgres.start({ isDurable: false });
unpackFolder("registry-13", "folder", dataDir);
const s3 = name.startsWith("bucket") ? await startS3Server() : null;
const url = new URL((await s3?.newBucketUrl()) ?? "s3://none");
url.pathname = "";
const env = { DATABASE_URL: postgres.url(), ...(s3 ? { OBJECTS_URL: url.href, ENCRYPTION_KEYS: RECORDED_KEYS } : { FILES_DIR: filesDir }) };
const { transfer } = await locateData(env, undefined);
await importFolder({ dataDir, filesDir: s3 ? dataDir : filesDir, transfer, databaseUrl: postgres.url(), report: () => undefined });
const gateway = await startGateway(join(root, "gateway"), { ...env, SANDBOX: "off" });
if (s3 !== null) {
  const commit =
    "git init -q origin; cd origin; echo Hello > a.txt; git add .; git -c user.name=Ada -c user.email=ada@example.com commit -qm First";
  execFileSync("sh", ["-ec", commit], { cwd: root });
  const { id: repositoryId } = await restRequest(gateway.url, "/repositories", { kind: "folder", location: join(root, "origin") });
  await restRequest(gateway.url, "/sessions", { agentType: "echo", name: "Cloned", source: { repositoryId } });
}
const user = new User(gateway.url);
for (const id of Object.keys((await readData(gateway.url)).sessions)) {
  const { session } = (await user.join(id)) as { session?: { archived: boolean } };
  if (session?.archived === false) await user.run(id, "In the cluster");
}
user.close();
// The upload of the imported folder expires.
const form = new FormData();
form.append("file", new Blob(["In the cluster"]), "cluster.txt");
await restRequest(gateway.url, "/files", form);
const values = await readData(gateway.url);
await gateway.end("SIGTERM");
const dump = execFileSync(join(postgresPrograms(), "pg_dump"), ["--no-owner", postgres.url()], { maxBuffer: 2 ** 28 });
await postgres.stop();
for (const { Key = "" } of (await s3?.client.listObjectsV2({ Bucket: url.host }))?.Contents ?? []) {
  const object = await s3?.client.getObject({ Bucket: url.host, Key });
  await mkdir(dirname(join(filesDir, Key)), { recursive: true });
  await writeFile(join(filesDir, Key), (await object?.Body?.transformToByteArray()) ?? "");
}
await s3?.stop();

const out = fileURLToPath(new URL(`${name}/`, RELEASED));
await mkdir(out, { recursive: true });
await writeFile(join(out, s3 ? "bucket.sql.gz" : "database.sql.gz"), gzipSync(dump, { level: 9 }));
await writeFile(join(out, "expected-values.json"), `${JSON.stringify(values, null, 2)}\n`);
packFolder(name, "files", filesDir);
await rm(root, { recursive: true });
