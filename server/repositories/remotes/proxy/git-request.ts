import type { IncomingMessage, ServerResponse } from "node:http";

/** A request of git or Git LFS at the proxy. */
export interface GitRequest extends GitAction {
  /** URL of the proxy with the holder's key. */
  readonly proxyUrl: string;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

interface GitAction {
  /** Path of the repository on its server, with a leading slash. */
  readonly repository: string;
  /** Part of the URL after the repository, with its query. */
  readonly suffix: string;
  readonly action: "fetch-refs" | "fetch" | "push-refs" | "push" | "lfs-batch" | "lfs-transfer";
}

/** The proxy rejects a request. Git shows the message to its caller. */
export class Rejection extends Error {
  override readonly name = "Rejection";
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

const PATH = /^(\/.+?)\/(info\/refs|git-upload-pack|git-receive-pack|info\/lfs\/objects\/batch|info\/lfs\/transfers\/[\w-]+)$/;
const ACTIONS: Readonly<Record<string, GitAction["action"]>> = {
  "GET info/refs?service=git-upload-pack": "fetch-refs",
  "POST git-upload-pack": "fetch",
  "GET info/refs?service=git-receive-pack": "push-refs",
  "POST git-receive-pack": "push",
  "POST info/lfs/objects/batch": "lfs-batch",
};

export function isPush({ action }: GitAction): boolean {
  return action === "push-refs" || action === "push";
}

/** Classifies a request. Pure. @throws Rejection unless it is part of a fetch or a push */
export function classifyRequest(method: string | undefined, path: string, query: URLSearchParams): GitAction {
  const [, repository = "", end = ""] = PATH.exec(path) ?? [];
  const suffix = end === "info/refs" ? `${end}?service=${query.get("service")}` : end;
  const action = end.startsWith("info/lfs/transfers/") ? "lfs-transfer" : ACTIONS[`${method} ${suffix}`];
  if (action === undefined) throw new Rejection(403, "Only fetch and push are possible.");
  return { repository, suffix, action };
}
