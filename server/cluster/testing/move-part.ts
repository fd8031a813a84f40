import type { DataPart } from "../database/data-part.ts";
import { Database } from "../database/database.ts";
import { migrate } from "../database/schema.ts";
import type { TestCluster } from "./test-cluster.ts";

/** Moves one part between a data folder and a cluster. */
export async function movePart(move: DataPart["import"], dataDir: string, { databaseUrl, filesDir }: TestCluster): Promise<void> {
  const database = new Database({ url: databaseUrl, name: "test", connections: 1 });
  try {
    await migrate(database);
    await database.transaction((query) => move({ dataDir, filesDir, databaseUrl, query, tenantIds: [], report: () => undefined }));
  } finally {
    database.close();
  }
}
