import type { NewRepository } from "../../../generated/gateway/types.ts";
import type { OwnLogin } from "../folders/consent.ts";
import type { FolderServer } from "../folders/folder-servers.ts";
import type { ProxyAccess } from "./proxy/git-proxy.ts";

/** The folder or server that a registered repository comes from. */
export interface Remote {
  readonly tenantId: string;
  /** ID of the repository. */
  readonly id: string;
  /** Name for messages. */
  readonly name: string;
  readonly kind: NewRepository["kind"];
  /** Real path of the folder, or URL of the repository without credentials. */
  readonly location: string;
  /** Set for a folder in development mode, whose remotes the gateway reaches with the logins of its own user. */
  readonly isOwn?: boolean;
  /** See `Repository.isTrusted`. Use `hasConsent`, which also counts the trust that agents have recorded. */
  readonly isTrusted?: boolean;
  /** See `Project`. */
  readonly hasPredecessor?: boolean;
  /** URLs that a registered repository had before it moved. Only the remote of a session has them. */
  readonly formerLocations?: readonly string[];
  /** Absolute path of its mirror, which may not exist yet. The mirror has the remote's `refs/heads` and `refs/tags`, and its HEAD. */
  readonly mirror: string;
  /** Name of the tenant's credential for the server; null if there is none. */
  readonly credential: string | null;
  readonly ownLogin?: OwnLogin | null;
  readonly setupCommand: string | null;
  readonly copyFiles: readonly string[];
}

/** The way by which git reaches a remote. */
export interface RemoteAccess {
  /** URL to give to git, and to store as a remote. It contains no secret. */
  readonly url: string;
  readonly environment: Readonly<Record<string, string>>;
  /** Values in `environment` that must not be shown. */
  readonly secrets: readonly string[];
  /** For the launch settings of a sandbox. */
  readonly gitProxy?: ProxyAccess["listener"];
  /** The remotes that the clone of a folder has in addition to `url`. */
  readonly servers?: readonly Pick<FolderServer, "name" | "url">[];
}

/** Refs that a mirror gets only on demand. */
export interface FetchedRefs {
  /** Remote of the folder; undefined for a repository at a server. */
  readonly server: FolderServer | undefined;
  readonly pullRequest?: number | undefined;
}
