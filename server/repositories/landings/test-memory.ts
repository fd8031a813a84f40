import type { ModuleContext } from "../../core/modules/module.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { EndedRun } from "../test-runs/test-worker.ts";
import type { Candidate, StoredLanding } from "./stored-landing.ts";

/** The known results of the tests of a tree. */
export interface TreeResult {
  /** The last run. */
  readonly run: EndedRun;
  /** Number of the runs that have failed since the last pass. */
  readonly failures: number;
  /** The failed run before a pass. */
  readonly flaky?: EndedRun | undefined;
}

type Context = Pick<ModuleContext, "storage" | "now">;

/** Number of results that a repository keeps. */
const MAX_RESULTS = 64;
/** A pass counts for this time in ms, and for that of `PASS_RUNS` runs. Then a dependency or a service may have broken the tree. */
const [PASS_MS, PASS_RUNS] = [900_000, 8];

const SAVE = `INSERT INTO test_results (repository_id, conditions, tree, session_id, failures, ended_at, duration, document)
  VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (repository_id, conditions, tree) DO UPDATE SET session_id = excluded.session_id,
    failures = excluded.failures, ended_at = excluded.ended_at, duration = excluded.duration, document = excluded.document`;
const TRIM = `DELETE FROM test_results WHERE repository_id = ? AND ended_at <
  (SELECT ended_at FROM test_results WHERE repository_id = ? ORDER BY ended_at DESC LIMIT 1 OFFSET ${MAX_RESULTS})`;
const VALID = `repository_id = ? AND conditions = ? AND (failures > 0 OR ended_at + ${PASS_RUNS} * duration > ?)`;

/** Returns the statement after which the failure of a tree has to be repeated once more. */
export function doubtFailure(repositoryId: string, tree: string): Statement {
  return {
    sql: "UPDATE test_results SET failures = 1 WHERE repository_id = ? AND tree = ? AND failures > 1",
    params: [repositoryId, tree],
  };
}

/** The test results that the landings of a repository share, as one landing uses them. */
export class TestMemory {
  readonly #context: Context;
  readonly #registry: { readonly kind: "registry"; readonly tenantId: string };
  readonly #landing: StoredLanding;
  readonly #conditions: string;

  /** A candidate without conditions shares its results with no other landing. */
  constructor(context: Context, tenantId: string, landing: StoredLanding, { conditions = landing.id }: Candidate) {
    this.#context = context;
    this.#registry = { kind: "registry", tenantId };
    this.#landing = landing;
    this.#conditions = conditions;
  }

  /** @param since failures before this time do not count */
  async read(tree: string, since = 0): Promise<TreeResult | undefined> {
    const { storage, now } = this.#context;
    const sql = `SELECT failures, document FROM test_results WHERE ${VALID} AND tree = ? AND (failures = 0 OR ended_at >= ?)`;
    const params = [this.#landing.repositoryId, this.#conditions, now() - PASS_MS, tree, since];
    const [row] = await storage.query<{ failures: number; document: string }>(this.#registry, sql, params);
    return row && { ...(JSON.parse(row.document) as Omit<TreeResult, "failures">), failures: row.failures };
  }

  /** @param duration includes the set-up, in ms */
  async save(tree: string, { failures, ...result }: TreeResult, duration: number): Promise<void> {
    const [{ storage, now }, { repositoryId, sessionId }] = [this.#context, this.#landing];
    // The cause of a failure that has not repeated may be behind those of other trees too.
    const forget = { sql: "DELETE FROM test_results WHERE repository_id = ? AND failures > 0", params: [repositoryId] };
    await storage.transact(this.#registry, [
      ...(result.flaky === undefined ? [] : [forget]),
      { sql: SAVE, params: [repositoryId, this.#conditions, tree, sessionId, failures, now(), duration, JSON.stringify(result)] },
      { sql: TRIM, params: [repositoryId, repositoryId] },
    ]);
  }

  /** Returns the duration of the last run in ms, preferably of one that has passed, because a failure can end a run early. */
  async lastDuration(): Promise<number | undefined> {
    const sql = "SELECT duration FROM test_results WHERE repository_id = ? ORDER BY failures > 0, ended_at DESC LIMIT 1";
    return (await this.#context.storage.query<{ duration: number }>(this.#registry, sql, [this.#landing.repositoryId]))[0]?.duration;
  }
}
