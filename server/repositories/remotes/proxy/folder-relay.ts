import { mkdtemp, open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { finished, pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { safeMessage } from "../../../core/security/error-message.ts";
import { removeTree } from "../../../core/storage/data-folder/remove-tree.ts";
import { nullIfAbsent } from "../../../core/util/files.ts";
import { Git, gitFailure } from "../../../sessions/git/git.ts";
import { contentPath } from "../../../sessions/git/lfs-content.ts";
import { gitReason } from "../../failures.ts";
import { type FolderServer, listServer, mirrorGitWithLogins } from "../../folders/folder-servers.ts";
import type { FetchedRefs, Remote } from "../remote.ts";
import { gitErrorMessage } from "./git-proxy.ts";
import { type GitRequest, Rejection } from "./git-request.ts";
import { MEDIA_TYPE, readJson } from "./lfs-relay.ts";
import { packetLine, pushListing, pushReport, type RefUpdate, readPush } from "./ref-updates.ts";
import { type PushRights, requireWritable } from "./server-relay.ts";

/* Answers the programs of a folder's session. They fetch from the mirror, and only git that the gateway runs has the user's logins. */

export interface FolderRelayOptions {
  /** Brings the mirror of a remote up to date. */
  readonly refresh: (remote: Remote) => Promise<void>;
  /** See `Mirrors.fetch`. */
  readonly fetch: (remote: Remote, refs: FetchedRefs) => Promise<void>;
  /** Pushes a commit of a session to one of its branches at a remote of its folder. @throws GatewayError */
  readonly push: (request: ProgramPush) => Promise<void>;
}

/** A push of a session's programs that the guard has admitted. */
export interface ProgramPush {
  readonly remote: Remote;
  readonly server: FolderServer;
  readonly sessionId: string;
  readonly update: RefUpdate;
  readonly signal: AbortSignal;
}

/** A remote of a folder, and the rights of one session in it. */
interface ServerTarget extends PushRights, Pick<ProgramPush, "remote" | "server" | "sessionId"> {}

/** Part of the URL to which git is redirected if a remote cannot be reached. Nothing else lets a successful fetch print a warning. */
const OUTDATED = "/unreachable-so-as-last-fetched/";
/** Size up to which a request is searched for the name of a pull request. Git compresses larger ones. */
const MAX_SEARCHED_BYTES = 1024;
const WANTED_PULL_REQUEST = /ref-prefix refs\/(?:pull|merge-requests)\/(\d{1,9})\//;

/** Answers a request for the folder itself. @throws Rejection */
export async function answerForFolder({ refresh }: FolderRelayOptions, git: GitRequest, remote: Remote): Promise<void> {
  if (git.action !== "fetch-refs" && git.action !== "fetch") {
    throw new Rejection(403, "The user's folder can only be fetched. Commit your work; the user brings it into the folder.");
  }
  if (git.action === "fetch-refs") await refresh(remote);
  await serveMirror(git, git.request, remote.mirror);
}

/** Answers a request for a remote of the folder. @throws Rejection */
export function answerForServer(options: FolderRelayOptions, git: GitRequest, target: ServerTarget): Promise<void> {
  switch (git.action) {
    case "fetch-refs":
    case "fetch":
      return serveFetch(options, git, target);
    case "push-refs":
      return listForPush(git, target);
    case "push":
      return receivePush(options, git, target);
    case "lfs-batch":
      return answerBatch(git, target);
    case "lfs-transfer":
      return serveLargeFile(git, target);
  }
}

async function serveFetch(options: FolderRelayOptions, git: GitRequest, { remote, server }: ServerTarget): Promise<void> {
  const { action, request, response, repository } = git;
  const failureOf = (pullRequest?: number) => options.fetch(remote, { server, pullRequest }).catch(gitReason);
  const failure = action === "fetch-refs" && !repository.includes(OUTDATED) ? await failureOf() : undefined;
  if (failure !== undefined) {
    const reason = failure.match(/\w+/g)?.join("-");
    const location = `http://${request.headers.host}${request.url?.replace("/info/refs?", `${OUTDATED}${reason}$&`)}`;
    return void response.writeHead(302, { location }).end();
  }
  const body = Number(request.headers["content-length"]) <= MAX_SEARCHED_BYTES ? await buffer(request) : null;
  const pullRequest = WANTED_PULL_REQUEST.exec(body?.toString() ?? "")?.[1];
  if (pullRequest !== undefined && !repository.includes(OUTDATED)) await failureOf(Number(pullRequest));
  await serveMirror(git, body === null ? request : Readable.from([body]), remote.mirror, { GIT_NAMESPACE: server.name });
}

/** Lets git fetch from a mirror. See gitprotocol-http(5). */
async function serveMirror(git: GitRequest, body: Readable, mirror: string, variables: Record<string, string> = {}): Promise<void> {
  const { action, request, response } = git;
  const isListing = action === "fetch-refs";
  const isVersion2 = request.headers["git-protocol"] === "version=2";
  response.writeHead(200, { "content-type": `application/x-git-upload-pack-${isListing ? "advertisement" : "result"}` });
  if (isListing && !isVersion2) response.write(`${packetLine("# service=git-upload-pack\n")}0000`);
  const input = request.headers["content-encoding"] === "gzip" ? body.pipe(createGunzip()) : body;
  await Git.outside(mirror, { ...variables, ...(isVersion2 && { GIT_PROTOCOL: "version=2" }) }).read(
    ["upload-pack", "--stateless-rpc", ...(isListing ? ["--advertise-refs"] : []), "."],
    { input, signal: closeSignal(git) },
    (output) => pipeline(output, response),
  );
}

async function listForPush(git: GitRequest, target: ServerTarget): Promise<void> {
  const { remote, server } = target;
  const hooks = requireWritable(target);
  const listed = await listServer(remote, server.name, server.pushUrl, ["--heads"], closeSignal(git));
  const listing = pushListing(new Map([...listed.matchAll(/^(\w+)\t(.+)$/gm)].map(([, id = "", ref = ""]) => [ref, id])));
  await hooks.onAnswer?.(listing, null);
  git.response.writeHead(200, { "content-type": "application/x-git-receive-pack-advertisement" }).end(listing);
}

async function receivePush({ push }: FolderRelayOptions, git: GitRequest, target: ServerTarget): Promise<void> {
  const hooks = requireWritable(target);
  const signal = closeSignal(git);
  const commands = await readPush(git.request);
  // The pack is not needed: the gateway pushes from the session's store, as it does for the user.
  for await (const _ of commands.body);
  const rejection = await hooks.check(commands);
  let reason = rejection;
  try {
    if (rejection === null) for (const update of commands.updates) await push({ ...target, update, signal });
  } catch (error) {
    reason = safeMessage(gitErrorMessage(error)).replaceAll("\n", " ");
  }
  const report = pushReport(commands, reason);
  if (rejection === null) await hooks.onAnswer?.(report, commands);
  git.response.writeHead(200, { "content-type": "application/x-git-receive-pack-result" }).end(report);
}

/** Offers the downloads of Git LFS. An upload needs no transfer, because the push that follows includes the content. */
async function answerBatch({ request, response, proxyUrl, repository }: GitRequest, target: ServerTarget): Promise<void> {
  const { operation, objects: wanted } = await readJson(request);
  if (operation !== "download") requireWritable(target);
  const objects = (Array.isArray(wanted) ? wanted : []).map((object) => {
    const { oid, size } = Object(object) as Record<string, unknown>;
    const download = { href: `${proxyUrl}${repository}/info/lfs/transfers/${oid}-${size}` };
    return { oid, size, authenticated: true, ...(operation === "download" && { actions: { download } }) };
  });
  response.writeHead(200, { "content-type": MEDIA_TYPE }).end(JSON.stringify({ transfer: "basic", objects }));
}

async function serveLargeFile(git: GitRequest, { remote, server }: ServerTarget): Promise<void> {
  const [, oid, size] = /\/([0-9a-f]{64})-(\d+)$/.exec(git.suffix) ?? [];
  if (oid === undefined) throw new Rejection(404, "This transfer is unknown. Run the command again.");
  const input = `version https://git-lfs.github.com/spec/v1\noid sha256:${oid}\nsize ${size}\n`;
  const signal = closeSignal(git);
  const scratch = await mkdtemp(join(tmpdir(), "diminuendo-lfs-"));
  try {
    // Git LFS applies `lfs.storage` to a remote on this machine too, so only a separate repository can keep the download apart.
    await Git.outside(scratch).text(["init", "--quiet", "--template="]);
    const settings = { "remote.origin.url": server.fetchUrl, "lfs.storage": "lfs", "lfs.fetchinclude": "", "lfs.fetchexclude": "" };
    const user = await mirrorGitWithLogins(remote, join(scratch, ".git"), Object.entries(settings));
    const exit = await user.read(["lfs", "smudge"], { input, signal }, (output) => finished(output.resume()));
    const content = await open(join(scratch, contentPath(oid))).catch(nullIfAbsent);
    if (content === null) throw new Rejection(404, gitFailure(`The remote ${server.name} has not sent a file of Git LFS.`, exit.lines));
    await pipeline(content.createReadStream(), git.response.writeHead(200, { "content-length": size }));
  } finally {
    await removeTree(scratch);
  }
}

/** Returns a signal that is aborted when git no longer waits for the response. */
function closeSignal({ response }: GitRequest): AbortSignal {
  const closed = new AbortController();
  response.on("close", () => closed.abort());
  return closed.signal;
}
