import { vi } from "vitest";
import type { SessionPullRequest } from "../../../../generated/gateway/types.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { sessionsInFolder } from "../../../core/storage/file-store/session-files.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { CodeHost, HostedPullRequest } from "../../hosts/code-host.ts";
import { FeedbackReader } from "../feedback/feedback-reader.ts";
import { PullRequests } from "../pull-requests.ts";
import type { Pushed, PushRequest } from "../push/pusher.ts";

export const [OLD, NEW] = ["a".repeat(40), "b".repeat(40)];
const FIELDS = { number: 1, url: "url", title: "Title", state: "open", draft: false, head: "own", base: "main", commit: OLD } as const;
export const KNOWN: SessionPullRequest = { ...FIELDS, checks: [{ name: "test", state: "passed" }] };
export const hosted = (change: Partial<HostedPullRequest> = {}): HostedPullRequest => ({
  ...FIELDS,
  body: "",
  author: "",
  createdAt: "",
  ...change,
});

/** Returns the service for a session, at a host that has these pull requests. */
export function prepared(fields: object = {}, open: HostedPullRequest[] = [], root = "/missing") {
  const record = {
    id: "id",
    source: { repositoryId: "shop", ref: "main" },
    inPlaceFolder: null,
    archived: false,
    pullRequest: null,
    ...fields,
  };
  const [events, statements]: [{ type: string }[], Statement[]] = [[], []];
  const log = { whenPersisted: async () => undefined, assertNotStalled: vi.fn() };
  const accept = vi.fn(async (_message: { text: string }) => ({ turnId: "turn", begin: () => undefined }));
  const session = {
    workspace: { restoreFolder: () => null, storeFolder: () => null },
    record,
    log,
    accept,
    scope: { admit: vi.fn() },
    deletion: null as object | null,
    append: (added: { type: string }[]) => events.push(...added),
  };
  const host = {
    upstream: async () => null,
    openFor: async (head) => open.filter((each) => each.head === head),
    basedOn: async (base) => open.filter((each) => each.base === base),
    mergedFor: vi.fn<CodeHost["mergedFor"]>(async () => []),
    read: async () => open[0] ?? hosted(),
    create: async (head, given) => hosted({ number: 9, head, ...given }),
    update: vi.fn<CodeHost["update"]>(async (current, given) => ({ ...current, ...given })),
    checks: vi.fn<CodeHost["checks"]>(async () => ({ checks: [] })),
    threads: vi.fn<CodeHost["threads"]>(async () => []),
    mergeStatus: vi.fn<CodeHost["mergeStatus"]>(async () => ({ methods: ["squash"] })),
    merge: vi.fn<CodeHost["merge"]>(async () => undefined),
    hasAutoMerge: vi.fn<CodeHost["hasAutoMerge"]>(async () => false),
    enableAutoMerge: vi.fn<CodeHost["enableAutoMerge"]>(async () => undefined),
    cancelAutoMerge: vi.fn<CodeHost["cancelAutoMerge"]>(async () => undefined),
    leaveQueue: vi.fn<CodeHost["leaveQueue"]>(async () => undefined),
    canWrite: vi.fn<CodeHost["canWrite"]>(async () => false),
    failedOnBranch: vi.fn<CodeHost["failedOnBranch"]>(async () => []),
    rerun: vi.fn<CodeHost["rerun"]>(async () => undefined),
    reply: vi.fn<CodeHost["reply"]>(async () => undefined),
    resolve: vi.fn<CodeHost["resolve"]>(async () => undefined),
    requestReview: vi.fn<CodeHost["requestReview"]>(async () => undefined),
    deleteBranch: vi.fn<CodeHost["deleteBranch"]>(async () => undefined),
    branchCommit: vi.fn<CodeHost["branchCommit"]>(async () => null),
  } satisfies CodeHost;
  const push = vi.fn(async ({ commit }: PushRequest): Promise<Pushed> => ({ commit, branch: "own", previous: OLD }));
  const world = { now: 0, remote: { tenantId: "acme", kind: "gitea" } as object | null };
  const layout = new Layout(root);
  const storage = {
    layout,
    files: { sessions: sessionsInFolder(layout) },
    transact: async (_database: unknown, given: Statement[]) => statements.push(...given),
  };
  const service = new PullRequests({
    storage: stub(storage),
    git: { setFields: async (_tenantId, _sessionId, changed) => void Object.assign(record, changed) },
    remotes: stub({ ofSession: async () => world.remote }),
    hosts: stub({ of: async () => host }),
    pusher: stub({ push }),
    branches: { hasCreated: async (_sessionId, name) => name !== "theirs", lastCommits: async () => [OLD] },
    reader: new FeedbackReader(stub({})),
    devMode: false,
    now: () => world.now,
  });
  const call = {
    session,
    membership: { tenantId: "acme", userId: "ada" },
    actor: BY_GATEWAY,
    http: { closed: AbortSignal.abort() },
  };
  /** Returns the types of the events, jobs and journal entries since the last call. */
  const effects = () => [...events.splice(0), ...statements.splice(0).map(({ notification }) => notification)].map((each) => each?.type);
  return { service, storage, session, host, push, world, call, events, statements, effects };
}
