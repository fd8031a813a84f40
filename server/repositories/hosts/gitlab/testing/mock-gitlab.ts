import { z } from "zod";

export type Fields = Record<string, unknown>;
export type Answer = readonly [status: number, body: unknown];

interface Job {
  readonly id: number;
  readonly name: string;
  readonly status: string;
  readonly allow_failure?: boolean;
  /** ID of the pipeline that a trigger job has started; null if that has failed. */
  readonly downstream?: number | null;
}

interface Pipeline {
  readonly project: number;
  readonly status: string;
  /** Lists it among the pipelines of a branch. The default source is `push`. */
  readonly on?: { readonly ref: string; readonly sha: string; readonly source?: string };
  /** Absent if the token may not read them. */
  readonly jobs?: Job[];
}

export const CREATED_AT = "2026-03-12T09:20:00Z";
export const LOG = "2026-03-12T09:20:00.0000000Z \u001b[31m1 test failed\u001b[0m\n";
export const NOT_FOUND: Answer = [404, { message: "Not Found" }];
export const QUICK_ACTION = /^\/(approve|close|merge)( |$)/im;
const FORBIDDEN: Answer = [403, { message: "403 Forbidden" }];
const INVALID: Answer = [400, { error: "a field is invalid" }];
/** By ID. */
const USERS = ["acme-agents", "grace", "ada"];
const PATH = "acme/web/site";
const NOTE = z.strictObject({ body: z.string().refine((body) => body.trim() !== "" && !QUICK_ACTION.test(body)) });

/** The settings, pipelines, discussions and reviewers of the project 7 at GitLab. It has moved away from `acme/website`. */
export class MockGitlab {
  /** By ID. The first one is that of a commit whose failure was reported. */
  pipelines: Record<number, Pipeline> = { 1: { project: 7, status: "failed", jobs: [{ id: 5, name: "test", status: "failed" }] } };
  canReadPipelines = true;
  /** Access levels by user name: 20 is a reporter, 30 a developer. Null if the token may not read them. */
  members: Record<string, number> | null = { "acme-agents": 30, grace: 30, ada: 40 };
  /** Value of `detailed_merge_status`, apart from drafts and open threads. */
  mergeStatus = "mergeable";
  graphqlFailure: Fields | undefined;
  needsResolvedThreads = false;
  /** Whether the empty project 9 has the path `acme/website`. */
  isPathTaken = false;
  hasTrains = false;
  isOnTrain = false;
  hasAutoMerge = false;
  /** States of the reviews, by the ID of the user. */
  reviewers = new Map<number, string>();
  readonly #discussions: { readonly id: string; readonly number: number; readonly notes: Fields[] }[] = [];
  #lastId = 100;

  /** Starts a discussion, by default as a reviewer. */
  note(number: number, fields: Fields): void {
    this.#discussions.push({ id: `d${this.#discussions.length}`, number, notes: [this.#note(fields)] });
  }

  status(): string {
    const hasOpen = this.#discussions.some(({ notes: [first] }) => first?.["resolvable"] && !first["resolved"]);
    return this.needsResolvedThreads && hasOpen ? "discussions_not_resolved" : this.mergeStatus;
  }

  pipeline(id: number, sha = "", ref = ""): Fields {
    const { project, status } = this.pipelines[id] ?? {};
    return { id, project_id: project, status, sha, ref, web_url: `https://gitlab.example/pipelines/${id}` };
  }

  /** Decides about a merge, like a version before 17.11. Returns null if it happens at once. */
  deferMerge(isTrain: boolean, fields: Fields): Answer | null {
    if (fields[isTrain ? "when_pipeline_succeeds" : "merge_when_pipeline_succeeds"] === true && this.#strategies().length > 0) {
      this.hasAutoMerge = true;
      return [isTrain ? 202 : 200, {}];
    }
    if (this.status() !== "mergeable") return [405, { message: "405 Method Not Allowed" }];
    this.isOnTrain = isTrain;
    return isTrain ? [201, []] : null;
  }

  /** Returns null for requests about the merge requests themselves and about branches. */
  answer(route: string, query: URLSearchParams, fields: Fields): Answer | null {
    const [, method, moved] = /^(\w+) \/api\/v4\/projects\/acme%2Fwebsite(.*)/.exec(route) ?? [];
    if (moved === "" && this.isPathTaken) return [200, { id: 9, path_with_namespace: "acme/website" }];
    if (method === "GET") return [301, `/api/v4/projects/7${moved}?${query}`];
    if (method !== undefined) return [405, { message: "Non GET methods are not allowed for moved projects" }];
    if (route === "POST /api/graphql") return [200, this.#graphql(String(fields["query"]), fields["variables"] as Fields)];
    if (route === "GET /api/v4/users")
      return [200, [...USERS.keys()].map(user).filter(({ username }) => username === query.get("username"))];
    if (route === "GET /api/v4/projects/7")
      return [200, { id: 7, path_with_namespace: PATH, squash_option: "always", merge_trains_enabled: this.hasTrains }];
    if (route.startsWith("GET /api/v4/projects/7/merge_trains/")) return this.isOnTrain ? [200, { status: "fresh" }] : NOT_FOUND;
    const [, verb, number, rest] = /^(\w+) \/api\/v4\/projects\/7\/merge_requests\/(\d+)(.*)/.exec(route) ?? [];
    return number === undefined
      ? (this.#project(route, query) ?? this.#jobList(route) ?? this.#job(route))
      : this.#review(`${verb} ${rest}`, Number(number), fields);
  }

  /** Answers about the project's pipelines and members. */
  #project(route: string, query: URLSearchParams): Answer | null {
    if (route === "GET /api/v4/projects/7/pipelines") {
      const all = Object.entries(this.pipelines).flatMap(([id, { on }]) =>
        on ? [{ ...this.pipeline(Number(id)), source: "push", ...on }] : [],
      );
      const listed = all.filter(({ ref, sha }) => ref === (query.get("ref") ?? ref) && sha === (query.get("sha") ?? sha));
      return this.canReadPipelines ? [200, listed.reverse()] : FORBIDDEN;
    }
    const id = /^GET \/api\/v4\/projects\/7\/members\/all\/(\d+)$/.exec(route)?.[1];
    if (id === undefined) return null;
    if (this.members === null) return FORBIDDEN;
    const level = this.members[USERS[Number(id)] ?? ""];
    return level === undefined ? NOT_FOUND : [200, { ...user(Number(id)), state: "active", access_level: level }];
  }

  #review(route: string, number: number, fields: Fields): Answer | null {
    if (route === "GET /discussions") return [200, this.#discussions.filter((each) => each.number === number)];
    if (route === "GET /reviewers") return [200, [...this.reviewers].map(([id, state]) => ({ user: user(id), state }))];
    if (route === "PUT " && Array.isArray(fields["reviewer_ids"])) {
      this.reviewers = new Map(fields["reviewer_ids"].map((id) => [id, this.reviewers.get(id) ?? "unreviewed"]));
      return [200, {}];
    }
    if (route === "POST /cancel_merge_when_pipeline_succeeds") {
      const status = this.hasAutoMerge || this.isOnTrain ? "success" : "error";
      if (this.isOnTrain) this.note(number, { system: true, author: user(0), body: "removed this merge request from the merge train" });
      this.isOnTrain = false;
      this.hasAutoMerge = false;
      return [201, { status }];
    }
    if (route.endsWith("/notes") && !NOTE.safeParse(fields).success) return INVALID;
    if (route !== "POST /notes") return this.#discussion(route, fields);
    this.note(number, { ...fields, author: user(0) });
    return [201, {}];
  }

  #discussion(route: string, fields: Fields): Answer | null {
    const { id, notes = [] } = this.#discussions.find((each) => each.id === route.split("/")[2]) ?? {};
    if (route === `POST /discussions/${id}/notes`) {
      notes.push(this.#note({ ...fields, author: user(0) }));
      for (const note of notes) note["resolvable"] = true;
      return [201, {}];
    }
    if (route !== `PUT /discussions/${id}`) return null;
    if (typeof fields["resolved"] !== "boolean") return INVALID;
    if (!notes[0]?.["resolvable"]) return FORBIDDEN;
    for (const note of notes) note["resolved"] = fields["resolved"];
    return [200, {}];
  }

  #jobList(route: string): Answer | null {
    const [, project, id, kind] = /^GET \/api\/v4\/projects\/(\d+)\/pipelines\/(\d+)\/(jobs|bridges)$/.exec(route) ?? [];
    const found = this.pipelines[Number(id)];
    if (found?.project !== Number(project) || found.jobs === undefined) return null;
    const listed = found.jobs.filter(({ downstream }) => (downstream === undefined) === (kind === "jobs"));
    return [200, listed.map(({ downstream, ...job }) => ({ ...job, downstream_pipeline: downstream && this.pipeline(downstream) }))];
  }

  #job(route: string): Answer | null {
    const [, method, project, id, action] = /^(\w+) \/api\/v4\/projects\/(\d+)\/jobs\/(\d+)\/(\w+)$/.exec(route) ?? [];
    const jobs = Object.values(this.pipelines).flatMap((each) => (each.project === Number(project) ? (each.jobs ?? []) : []));
    const job = jobs.find((each) => each.id === Number(id));
    if (job === undefined) return null;
    if (method === "GET" && action === "trace") return job.downstream === undefined ? [200, LOG] : NOT_FOUND;
    if (method !== "POST" || action !== "retry") return null;
    if (!["failed", "canceled", "success"].includes(job.status)) return [403, { message: "403 Forbidden - Job is not retryable" }];
    return [201, Object.assign(job, { id: ++this.#lastId, status: "pending" })];
  }

  #graphql(query: string, { path, iid, user: given }: Fields): Fields {
    if (this.graphqlFailure !== undefined) return this.graphqlFailure;
    if (path !== PATH || typeof iid !== "string") return { errors: [{ message: "The resource does not exist." }] };
    if (query.startsWith("query")) return { data: { project: { mergeRequest: { availableAutoMergeStrategies: this.#strategies() } } } };
    const id = this.reviewers.keys().find((each) => given === `gid://gitlab/User/${each}`);
    if (id !== undefined) this.reviewers.set(id, "unreviewed");
    return { data: { mergeRequestReviewerRereview: { errors: id === undefined ? ["Reviewer not found"] : [] } } };
  }

  #strategies(): string[] {
    return this.status() === "ci_still_running" ? ["merge_when_pipeline_succeeds"] : [];
  }

  #note(fields: Fields): Fields {
    return { id: ++this.#lastId, system: false, resolvable: false, created_at: CREATED_AT, author: user(1), ...fields };
  }
}

function user(id: number) {
  return { id, username: USERS[id] };
}
