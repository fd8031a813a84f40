import type { TestProject } from "vitest/node";
import { Postgres } from "../../../scripts/cluster/postgres.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** URL of the database `postgres` of the server that all tests share. */
    postgresUrl: string;
  }
}

/** Starts PostgreSQL for a run of tests. Returns the function that stops it. */
export default async function startPostgres(project: TestProject): Promise<() => Promise<void>> {
  const server = await Postgres.start({ isDurable: false });
  project.provide("postgresUrl", server.url());
  return () => server.stop();
}
