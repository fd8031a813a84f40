import { hash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type * as rest from "../../../generated/gateway/operations.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { ChangedFile, Draft, NewDraft } from "../../../generated/gateway/types.ts";
import { markdownWithoutMentions } from "../../core/markdown/without-mentions.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { reportStep } from "../../core/request/progress.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { shortened } from "../../core/util/text.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";
import type { SideQuestions } from "../../sessions/api/background/side-questions.ts";
import { type Diff, type Diffs, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import { changedFiles } from "../../sessions/changes/tree-diff.ts";
import { commitsBetween, treeOf } from "../../sessions/git/store-queries.ts";
import { HistoryService } from "../../sessions/history/history-service.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { diffExcerpt } from "./diff-excerpt.ts";
import { draftPrompt, parseDraft, plainTexts, type Work } from "./draft-texts.ts";
import { readTemplate } from "./template.ts";

const LOG_COMMITS = 15;
const READ_MESSAGES = 50;
/** File in the store of a session with the latest answers, newest first. */
const ANSWERS_FILE = "drafts.json";
const MAX_ANSWERS = 5;
const UNUSABLE = { code: "OUTPUT_INVALID", message: "The agent's answer is not a draft." } as const;

/** An answer of the agent, with the hashes of the state that it describes. */
interface KeptDraft {
  readonly work: string;
  /** Of the files of the commit; null if there were none. */
  readonly commit: string | null;
  readonly answer: string;
}

/** Calls to the module of reviews. */
export interface DraftHooks {
  /** Returns a section with the findings of a session; empty if there are none. */
  readonly describeReviews: (call: SessionCall) => Promise<string>;
}

interface Options extends Pick<ModuleContext, "storage" | "logger"> {
  readonly diffs: Pick<Diffs, "ofBranch" | "personalFiles">;
  readonly questions: Pick<SideQuestions, "ask">;
  readonly hooks: DraftHooks;
}

/** REST operation that drafts the texts of a commit and of a pull request. */
export class DraftsOperations implements rest.SessionDraftsOperations<SessionCall> {
  readonly #options: Options;
  readonly #history: HistoryService;
  /** One draft of a session at a time, so that the next one finds its answer. */
  readonly #queue = new SerialQueue();

  constructor(options: Options) {
    this.#options = options;
    this.#history = new HistoryService(options.storage);
  }

  async create({ body }: rest.SessionDraftsCreateInput, call: SessionCall) {
    reportStep("Drafting");
    const draft = await reportingGitErrors(() => this.#draft(body, call));
    const description = `${draft.body}\n\n${await this.#options.hooks.describeReviews(call)}`.trim();
    return { status: 200, body: { ...draft, body: shortened(description, SCALARS.GithubText.maxLength) } } as const;
  }

  async #draft({ plain, paths }: NewDraft, call: SessionCall): Promise<Draft> {
    const diff = await this.#options.diffs.ofBranch(call.membership.tenantId, call.session);
    const work = await this.#readWork(diff, paths, call);
    const fallback = { ...plainTexts(work), source: "plain" } as const;
    if (work.files.length + work.pending.length === 0) return fallback;
    try {
      const answer = plain
        ? findAnswer(await readAnswers(diff), stateOf(diff, work))
        : await this.#queue.run(call.session.record.id, () => this.#answer(diff, work, call));
      if (answer === null) return fallback;
      const texts = parseDraft(answer);
      if (texts === null) return { ...fallback, problem: UNUSABLE };
      return { ...texts, body: await markdownWithoutMentions(call.membership.tenantId, texts.body), source: "agent" };
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error;
      return { ...fallback, problem: { code: error.code, message: error.message } };
    }
  }

  /** Asks the agent, unless it has answered for this state. */
  async #answer(diff: Diff, work: Work, call: SessionCall): Promise<string | null> {
    const { questions, logger } = this.#options;
    const [kept, state] = [await readAnswers(diff), stateOf(diff, work)];
    const known = findAnswer(kept, state);
    if (known !== null) return known;
    const pending = new Set(work.pending.map(({ path }) => path));
    const files = work.files.toSorted((one, other) => Number(pending.has(other.path)) - Number(pending.has(one.path)));
    const answer = await questions.ask(draftPrompt(work, await diffExcerpt(diff, files)), call);
    if (answer === null) return null;
    await replaceFile(join(diff.store.path, ANSWERS_FILE), JSON.stringify([{ ...state, answer }, ...kept].slice(0, MAX_ANSWERS))).catch(
      (error: unknown) => logger.warn({ sessionId: call.session.record.id, error }, "storing a draft failed"),
    );
    return answer;
  }

  async #readWork(diff: Diff, paths: NewDraft["paths"], { session }: SessionCall): Promise<Work> {
    const { store, from, checkpoint, since } = diff;
    const { git } = store;
    const { tree, head, branch } = checkpoint;
    const [files, uncommitted, personal, commits, log, template, { messages }] = await Promise.all([
      changedFiles(git, from, tree),
      treeOf(git, head).then((headTree) => changedFiles(git, headTree, tree)),
      this.#options.diffs.personalFiles(session, diff),
      commitsBetween(git, since, head),
      since === null ? "" : git.text(["log", "-z", "--no-merges", `--max-count=${LOG_COMMITS}`, "--format=%B", since, "--"]),
      readTemplate(git, tree),
      this.#history.messages(session, undefined, READ_MESSAGES),
    ]);
    const isWork = ({ path }: ChangedFile) => (personal.uncommitted.get(path) ?? "edited") === "edited";
    const pending = paths === undefined ? uncommitted.filter(isWork) : namedFiles(uncommitted, paths);
    const omitted = new Set(uncommitted.map(({ path }) => path)).difference(new Set(pending.map(({ path }) => path)));
    return {
      name: session.record.name,
      branch: branch ?? "",
      files: files.filter((file) => isWork(file) || !omitted.has(file.path)),
      pending,
      commits: commits.map(({ subject }) => subject).reverse(),
      log: log.split("\0").flatMap((message) => message.trim() || []),
      template,
      conversation: messages.map(({ role, text, separatedText }) => ({ role, text: separatedText ?? text })),
    };
  }
}

/** @throws GatewayError INVALID_MESSAGE, PATH_OUTSIDE_WORKSPACE */
function namedFiles(uncommitted: readonly ChangedFile[], paths: readonly string[]): ChangedFile[] {
  const byPath = new Map(uncommitted.flatMap((file) => [file.path, file.oldPath ?? file.path].map((path) => [path, file] as const)));
  const named = new Set(
    paths.map((path, index) => {
      const file = byPath.get(normalizePath(path));
      if (file === undefined) throw invalidField(`/paths/${index}`, "must be a file with uncommitted changes");
      return file;
    }),
  );
  return uncommitted.filter((file) => named.has(file));
}

function stateOf({ from, checkpoint }: Diff, { pending, conversation }: Work): Omit<KeptDraft, "answer"> {
  // The answer of a running turn grows without changing the work.
  const prompt = conversation.findLast(({ role }) => role === "user");
  return {
    work: hash("sha256", JSON.stringify([from, checkpoint.tree, prompt])),
    commit: pending.length === 0 ? null : hash("sha256", JSON.stringify(pending)),
  };
}

/** Once all is committed, any answer for the same work fits. */
function findAnswer(kept: readonly KeptDraft[], { work, commit }: Omit<KeptDraft, "answer">): string | null {
  return kept.find((one) => one.work === work && (commit === null || one.commit === commit))?.answer ?? null;
}

/** A missing or damaged file has no answers. */
function readAnswers({ store }: Diff): Promise<KeptDraft[]> {
  return readFile(join(store.path, ANSWERS_FILE), "utf8")
    .then((text) => [...(JSON.parse(text) as KeptDraft[])])
    .catch(() => []);
}
