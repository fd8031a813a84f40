import { execFileSync } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { importFolder } from "../../server/cluster/move/import-folder.ts";
import { Postgres, postgresPrograms } from "../cluster/postgres.ts";
import { CHECKOUT, startGateway } from "./gateway.ts";
import { readData } from "./read-data.ts";
import { packFolder, RELEASED, unpackFolder } from "./releases.ts";
import { restRequest, User } from "./user.ts";

/*
 * Records the database and the shared folder of a cluster, which later versions must open. Run it for each new format:
 *
 * node scripts/compatibility/record-cluster.ts cluster-2
 */

const [, , name = ""] = process.argv;
if (!/^cluster-\d+$/.test(name)) throw new Error("Missing name. Usage: node scripts/compatibility/record-cluster.ts cluster-2");
const root = await mkdtemp(join(tmpdir(), "cluster-"));
const [dataDir, filesDir] = [join(root, "data"), join(root, "files")];
const postgres = await Postgres.start({ isDurable: false });
unpackFolder("registry-13", "folder", dataDir);
await importFolder({ dataDir, filesDir, databaseUrl: postgres.url(), report: () => undefined });
const gateway = await startGateway(CHECKOUT, join(root, "gateway"), { DATABASE_URL: postgres.url(), FILES_DIR: filesDir });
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

const out = fileURLToPath(new URL(`${name}/`, RELEASED));
await mkdir(out, { recursive: true });
await writeFile(join(out, "database.sql.gz"), gzipSync(dump, { level: 9 }));
await writeFile(join(out, "expected-values.json"), `${JSON.stringify(values, null, 2)}\n`);
packFolder(name, "files", filesDir);
await rm(root, { recursive: true });
