import type { IncomingMessage } from "node:http";
import type { OpenRequest } from "../../../../packages/network/fetch.ts";
import { withoutEnding } from "../../git-address.ts";
import { type GitRequest, isPush, Rejection } from "./git-request.ts";
import { LfsRelay } from "./lfs-relay.ts";
import { PushBody } from "./push-body.ts";
import { type PushCommands, pushReport, type ReceivedPush, readPush } from "./ref-updates.ts";
import { isRedirect, passedOn, relay, relayObserved, send, type UpstreamRequest } from "./upstream.ts";

/** Statuses by which servers deny access. */
const DENIALS = [401, 403, 404];

/** Functions that decide on a push, and learn its outcome. */
export interface PushHooks {
  /** Returns the reason why a push is rejected, or null to pass it on. @param body absent if the gateway pushes instead */
  check(commands: PushCommands, body?: Pick<PushBody, "pack">): Promise<string | null>;
  /** Called with the start of the server's response, before git has all of it. @param commands null for the list of refs before a push */
  onAnswer?(body: Buffer, commands: PushCommands | null): Promise<void>;
  /** Called instead if the response has another status than 200. */
  onError?(status: number): Promise<void>;
}

/** The right of one holder to push. */
export type PushRights = Pick<Target, "push" | "readOnlyReason">;

/** A repository on a server, and the rights of one holder in it. */
export interface Target {
  readonly location: string;
  /** Value of the header; null for a public repository. */
  readonly authorization: string | null;
  /** Absent if the repository may only be read. */
  readonly push?: PushHooks;
  /** Message that git shows if there is no `push`. */
  readonly readOnlyReason?: string;
  /** Called when the server denies access. Returns the header with which to try again, or null. May throw the reason. */
  readonly onRejected?: (rejected: { status: number; retries: number; isPush: boolean }) => Promise<string | null>;
}

/** Passes the requests of git on to servers, and adds the login. */
export class ServerRelay {
  readonly #open: OpenRequest;
  readonly #lfs: LfsRelay;

  constructor(open: OpenRequest) {
    this.#open = open;
    this.#lfs = new LfsRelay(open);
  }

  /** @throws Rejection */
  async answer(git: GitRequest, target: Target): Promise<void> {
    const { action, response } = git;
    if (action === "lfs-transfer") return this.#lfs.transfer(git);
    if (action === "lfs-batch") {
      const { isUpload, ...batch } = await this.#lfs.readBatch(git);
      if (isUpload) requireWritable(target);
      const sent = addressed(batch, `${withoutEnding(target.location)}.git/${git.suffix}`, target);
      const answer = await this.#send(git, sent, target);
      return answer.statusCode === 200 ? this.#lfs.answerBatch(git, sent, answer) : relay(answer, response);
    }
    if (isPush(git)) return this.#push(git, target);
    await relay(await this.#send(git, addressed(passedOn(git), `${target.location}/${git.suffix}`, target), target), response);
  }

  async #push(git: GitRequest, target: Target): Promise<void> {
    const { action, request } = git;
    const hooks = requireWritable(target);
    if (request.headers["content-encoding"] !== undefined) throw new Rejection(415, "A push must not be compressed.");
    const push = action === "push" ? await readPush(request) : null;
    if (push === null) return this.#passPush(git, target, hooks, null);
    const body = new PushBody(push);
    try {
      const reason = await hooks.check(push, body);
      if (reason === null) return await this.#passPush(git, target, hooks, { ...push, body: body.whole() });
      // Git reads the response only after it has sent everything.
      for await (const _ of body.whole());
      git.response.writeHead(200, { "content-type": "application/x-git-receive-pack-result" }).end(pushReport(push, reason));
    } finally {
      await body.remove();
    }
  }

  /** @param push null for the list of refs before a push */
  async #passPush(git: GitRequest, target: Target, hooks: PushHooks, push: ReceivedPush | null): Promise<void> {
    const { response } = git;
    const { method, headers, body } = passedOn(git);
    // The hooks read the response.
    const passed = { method, headers: { ...headers, "accept-encoding": "identity" }, body: push?.body ?? body };
    const answer = await this.#send(git, addressed(passed, `${target.location}/${git.suffix}`, target), target);
    if (answer.statusCode === 200) return relayObserved(answer, response, async (start) => hooks.onAnswer?.(start, push));
    await hooks.onError?.(answer.statusCode ?? 502);
    await relay(answer, response);
  }

  async #send(git: GitRequest, request: UpstreamRequest, target: Target, retries = 0): Promise<IncomingMessage> {
    const answer = await send(this.#open, request, git.response);
    const status = answer.statusCode ?? 0;
    if (DENIALS.includes(status)) {
      const authorization = (await target.onRejected?.({ status, retries, isPush: isPush(git) })) ?? null;
      // A body has been consumed, but each fetch and push begins with a request that has none.
      if (authorization !== null && request.method === "GET") {
        answer.resume();
        return this.#send(git, { ...request, headers: { ...request.headers, authorization }, body: [] }, target, retries + 1);
      }
    }
    if (status !== 401 && !isRedirect(answer)) return answer;
    answer.resume();
    if (isRedirect(answer)) {
      const moved = URL.parse(answer.headers.location ?? "", request.url.href);
      const hint = moved?.pathname.endsWith("/info/refs") ? ` to ${moved.origin}${moved.pathname.slice(0, -"/info/refs".length)}` : "";
      throw new Rejection(502, `The repository has moved${hint}. Use its new URL.`);
    }
    if (target.authorization === null) throw new Rejection(403, "The repository does not exist, or it needs a credential.");
    throw new Rejection(403, "The server rejects the token of the tenant, or it has no access to this repository.");
  }
}

/** @throws Rejection if the repository may only be read */
export function requireWritable({ push, readOnlyReason }: PushRights): PushHooks {
  if (push === undefined) throw new Rejection(403, readOnlyReason ?? "This repository can only be read.");
  return push;
}

function addressed(request: Omit<UpstreamRequest, "url">, url: string, { authorization }: Target): UpstreamRequest {
  return { ...request, url: new URL(url), headers: { ...request.headers, ...(authorization !== null && { authorization }) } };
}
