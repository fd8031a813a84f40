import { randomUUID } from "node:crypto";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { SessionTestRun } from "../../../generated/gateway/types.ts";
import { addJob, cancelJob } from "../../core/jobs/add-job.ts";
import type { JobDefinition, JobType } from "../../core/jobs/job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { found } from "../../core/request/resource.ts";
import { journalEntry } from "../../core/storage/journal-entry.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { isoTime } from "../../core/util/text.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { lastingFailure } from "../jobs/job-failure.ts";
import { COMMAND_JOB } from "../jobs/job-kinds.ts";
import { runWhile } from "../jobs/job-parts.ts";
import { expectRegistered } from "../remotes/removed-repository.ts";
import { readTestSettings, type TestSettings } from "../test-runs/test-settings.ts";
import { type EndedRun, onTestWorker, withTestRuns } from "../test-runs/test-worker.ts";
import type { LandingParts } from "./landing-parts.ts";

interface StoredRun {
  readonly view: Omit<SessionTestRun, "isOutdated">;
  readonly checkpoint: string;
  readonly settings: TestSettings;
}

const RUN_JOB: JobType<{ sessionId: string }> = "session.test";
const REPLACE = `INSERT INTO session_tests (document, session_id, id) VALUES (?, ?, ?)
  ON CONFLICT (session_id) DO UPDATE SET id = excluded.id, document = excluded.document`;
const UPDATE = "UPDATE session_tests SET document = ? WHERE session_id = ? AND id = ?";

/** REST operations of `/api/v1/sessions/{sessionId}/tests`, and their job. A session keeps only its latest run. */
export class SessionTests implements rest.SessionTestsOperations<SessionCall> {
  readonly #parts: LandingParts;
  readonly #changes = new SerialQueue();

  constructor(parts: LandingParts) {
    this.#parts = parts;
  }

  run({ sessionId }: rest.SessionTestsRunInput, call: SessionCall) {
    const { repositories, diffs, storage, now } = this.#parts;
    const [{ session }, { tenantId }] = [call, call.membership];
    const respond = (view: StoredRun["view"]) => ({ status: 200, body: { ...view, isOutdated: false } }) as const;
    return this.#changes.run(sessionId, async () => {
      session.assertChangeable();
      await expectRegistered(repositories, call);
      const settings = await readTestSettings(repositories, tenantId, session.record.source?.repositoryId);
      const { command } = settings;
      if (command === null) throw new GatewayError("INVALID_STATE", "The session has no repository with a test command. Set one first.");
      const { checkpoint, failure } = await reportingGitErrors(() => diffs.current(tenantId, session));
      if (failure !== undefined) throw new GatewayError("INVALID_STATE", failure.message);
      const last = (await this.#find({ tenantId, sessionId }))?.view;
      if (last?.status === "running" && last.tree === checkpoint.tree && last.command === command) return respond(last);
      await session.workspace.storeFolder();
      const view = { id: randomUUID(), status: "running", command, output: "", tree: checkpoint.tree, createdAt: isoTime(now()) } as const;
      const job = { type: RUN_JOB, dedupeKey: sessionId };
      await storage.transact({ kind: "registry", tenantId }, [
        { sql: REPLACE, params: [JSON.stringify({ view, checkpoint: checkpoint.id, settings } satisfies StoredRun), sessionId, view.id] },
        cancelJob(job),
        ...addJob({ ...job, input: { sessionId } }),
        journalEntry(call.actor, {
          type: "session.tests_started",
          subject: `sessions/${sessionId}`,
          data: { tree: view.tree },
          after: { tree: view.tree },
        }),
        ...call.storeResponse(respond(view)),
      ]);
      session.append([{ type: "tests.updated", status: view.status }]);
      return respond(view);
    });
  }

  async read({ sessionId }: rest.SessionTestsReadInput, { session, membership: { tenantId } }: SessionCall) {
    const { view } = found(await this.#find({ tenantId, sessionId }), "test run");
    const { checkpoint, failure } = await reportingGitErrors(() => this.#parts.diffs.current(tenantId, session, !session.record.archived));
    return { status: 200, body: { ...view, isOutdated: failure !== undefined || checkpoint.tree !== view.tree } } as const;
  }

  job(): JobDefinition<{ sessionId: string }> {
    const parts = this.#parts;
    const test = onTestWorker(parts, RUN_JOB, ({ view, ...request }: SessionKey & StoredRun, signal) =>
      withTestRuns(parts, { ...request, group: view.id, signal }, (run) => run()),
    );
    const finish = parts.sessions.owners.define<{ run: StoredRun }, null>("session.tested", (session, { tenantId, sessionId, run }) =>
      this.#changes.run(sessionId, async () => {
        const update = { sql: UPDATE, params: [JSON.stringify(run), sessionId, run.view.id] };
        const [changed] = await parts.storage.transact({ kind: "registry", tenantId }, [update]);
        if (changed === 1 && session.deletion === null) session.append([{ type: "tests.updated", status: run.view.status }]);
        await session.log.whenPersisted();
        return null;
      }),
    );
    return {
      ...COMMAND_JOB,
      type: RUN_JOB,
      cancelHint: "A test run ends at the time limit of its repository, or when the session starts another one.",
      run: async ({ sessionId }, context) => {
        const key = { tenantId: context.tenantId, sessionId };
        const run = await this.#find(key);
        if (run === null) return;
        const exists = async () => (await this.#find(key)) !== null;
        const result = await runWhile(parts, context, exists, (signal) => test({ ...key, ...run }, signal)).catch(
          (error: unknown): EndedRun => ({ status: "error", message: lastingFailure(error, context, parts), output: "" }),
        );
        await finish({ ...key, run: { ...run, view: { ...run.view, ...result } } }, context.signal).catch(nullIfDeleted);
      },
    };
  }

  async #find({ tenantId, sessionId }: SessionKey): Promise<StoredRun | null> {
    const sql = "SELECT document FROM session_tests WHERE session_id = ?";
    const [row] = await this.#parts.storage.query<{ document: string }>({ kind: "registry", tenantId }, sql, [sessionId]);
    return row === undefined ? null : (JSON.parse(row.document) as StoredRun);
  }
}
