import type * as rest from "../../../generated/gateway/operations.ts";
import type { DeliveryWays, LandingWay } from "../../../generated/gateway/types.ts";
import { omitNull } from "../../core/util/objects.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { isReviewer } from "../../sessions/session-kinds.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { nullIfUnusable } from "../failures.ts";
import { pushServer } from "../folders/folder-servers.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import { readTestSettings } from "../test-runs/test-settings.ts";
import type { CodeHosts } from "./host-access/code-hosts.ts";
import { webAddress } from "./host-access/own-login.ts";

const INTO_FOLDER = ["merge", "branch", "apply"] as const;
/** A URL or an SSH address, unlike a path. */
const AT_SERVER = /^(?!file:)[^/]+:/;
/** Services whose pull requests the gateway cannot open. */
const OTHER_SERVICES = /(^|\.)(bitbucket\.org|azure\.com|visualstudio\.com|sr\.ht|amazonaws\.com|googlesource\.com)$/;

interface DeliveryWaysOptions {
  readonly remotes: Pick<Remotes, "ofSession">;
  readonly hosts: Pick<CodeHosts, "ofRemote">;
  readonly store: Pick<RepositoryStore, "read">;
  readonly devMode: boolean;
}

/** REST operation that finds the ways to deliver the work of a session. It reads no login of the user. */
export class DeliveryWaysOperations implements rest.SessionDeliveryWaysOperations<SessionCall> {
  readonly #options: DeliveryWaysOptions;

  constructor(options: DeliveryWaysOptions) {
    this.#options = options;
  }

  async read(_input: rest.SessionDeliveryWaysReadInput, call: SessionCall) {
    return { status: 200, body: await this.of(call) } as const;
  }

  async of(call: SessionCall): Promise<DeliveryWays> {
    const [ways, { record }] = [await this.#waysOf(call), call.session];
    const { command: testCommand } = await readTestSettings(this.#options.store, call.membership.tenantId, record.source?.repositoryId);
    const landingWays = landingWaysOf(record, ways);
    return { ...ways, ...(landingWays.length > 0 && { landingWays }), ...omitNull({ testCommand }) };
  }

  async #waysOf({ membership, session: { record } }: SessionCall): Promise<DeliveryWays> {
    const { remotes, devMode } = this.#options;
    const remote = record.inPlaceFolder === null ? await remotes.ofSession(membership.tenantId, record).catch(nullIfUnusable) : null;
    if (remote === null) return { ways: [] };
    if (remote.kind !== "folder") return { ways: remote.kind === "git" ? ["push"] : ["pull_request", "push"] };
    const server = devMode ? await pushServer(remote.location, record).catch(nullIfUnusable) : null;
    if (server === null) return { ways: [...INTO_FOLDER] };
    const url = server.pushUrl;
    if (!AT_SERVER.test(url)) return { ways: [...INTO_FOLDER, "push"] };
    const address = await webAddress(remote, url).catch(nullIfUnusable);
    if (address === null || OTHER_SERVICES.test(new URL(address).hostname)) return { ways: ["push", ...INTO_FOLDER] };
    // A proposal reports why a registered server cannot be used.
    const needsLogin = await this.#needsLogin(remote, url, address).catch(nullIfUnusable);
    return { ways: ["pull_request", "push", ...INTO_FOLDER], ...(needsLogin && { ownLogin: address }) };
  }

  async #needsLogin({ tenantId, ownLogin }: Remote, url: string, address: string): Promise<boolean> {
    const { hosts } = this.#options;
    return ownLogin?.remote !== address && ((await hosts.ofRemote(tenantId, url)) ?? (await hosts.ofRemote(tenantId, address))) === null;
  }
}

/** The token of a host with pull requests could bypass its rules, so it never pushes to the base. Pure. */
function landingWaysOf(record: SessionRecord, { ways }: DeliveryWays): LandingWay[] {
  const { source } = record;
  if (source === null || source.pullRequest !== undefined || isReviewer(record)) return [];
  const proposed = ways.filter((way) => way === "pull_request");
  const folder = ways.includes("merge") ? (["folder"] as const) : [];
  const remote = ways.includes("push") && (source.kind === "folder" || proposed.length === 0) ? (["remote"] as const) : [];
  return [...proposed, ...folder, ...remote];
}
