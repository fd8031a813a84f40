/*
 * Decides what backup, restore, `cluster import` and `cluster export` do with each entry of a data folder. A test fails for an entry
 * that the gateway writes and no rule names. Such an entry is copied, except that a move leaves it if it is directly in the data folder.
 */

/** File of a backup with the state of the embedded Concordance. */
export const CONFIGURATION_FILE = "concordance.db";
/** File of a backup with the value of `ENCRYPTION_KEYS`. */
export const KEY_VARIABLE_FILE = "encryption-keys.env";
export const ACCOUNT_SECRETS = "identity/secrets.json";
/** Folder into which a restore unpacks. */
export const UNPACKED = "restore-unpacked";
/** Prefix of the folders into which a restore moves the data that it replaces. */
export const REPLACED = "before-restore-";

/** Treatment of an entry by a command. `convert`: a separate step of the command transfers its data, so the file is not copied. */
type Treatment = "copy" | "convert" | "omit";

interface FolderRule {
  /** Paths relative to the data folder. `*` matches any part of a name. */
  readonly paths: readonly string[];
  readonly backup: Treatment;
  /** Treatment by `cluster import` and `cluster export`. `report`: the operator has to transfer it. */
  readonly move: Treatment | "report";
  /** Set if a restore leaves it in place. Everything else is moved aside. */
  readonly stays?: true;
  /** Consequence of losing it, if it is a key. A backup has keys only on request, and a restore looks for them in the data folder. */
  readonly loss?: string;
  /** Set for a folder whose entries each need a rule. */
  readonly isMixed?: true;
}

const COPIED = { backup: "copy", move: "copy" } as const;
const CONVERTED = { backup: "convert", move: "convert" } as const;
const OMITTED = { backup: "omit", move: "omit" } as const;
const ANY_UUID = "*-*-*-*-*";
const CLONES = ["sessions/*/workspace", "sessions/*/saved/*", "workspaces/*"];
const LOST_SECRETS =
  "credentials and the secrets of integrations, webhooks and single sign-on providers cannot be read, and have to be stored again";

const below = (folder: string, ...names: string[]) => names.map((name) => `${folder}/${name}`);
const databases = (...paths: string[]) => paths.flatMap((path) => ["", "-wal", "-shm", "-journal", ".new"].map((end) => path + end));

/** The first rule that matches a path applies. */
const RULES: readonly FolderRule[] = [
  { ...COPIED, isMixed: true, paths: ["identity", "tenants", "tenants/*", "sessions", "sessions/*"] },
  { ...COPIED, paths: ["api-keys", "assistant.json", "audiences.json", "sandbox-defaults", "workspaces"] },
  { ...COPIED, paths: below("tenants/*", "mirrors", "objects", "skills", "uploads") },
  { ...COPIED, paths: below("sessions/*", "workspace", "baseline", "blobs", "checkpoints", "checkpoints.pack", "branches", "saved") },
  { ...COPIED, paths: below("sessions/*", "home", "home.json", "agent.json", "key-placeholder", "no-sign-in", "transcripts") },
  { ...COPIED, paths: below("sessions/*", "failed-push.json", "settings-checkpoint.json", "skills.json", "usage.json") },
  { ...COPIED, paths: below("sessions/*", "reduced.json", "reducing", "setup-files.json") },
  { ...COPIED, paths: ["sessions/*/host-grants.json", "tenants/*/host-grants.json"] },
  // Work that the next gateway completes.
  { ...COPIED, paths: below("sessions/*", "importing", "pending-setup", "restoring", "rewind.json", "setup.json", "uncommitted") },
  { ...COPIED, paths: ["sessions/*/lost-files.json"] },

  // The keys of git's filters, and their commands, which can contain keys. A clone gets them again from the user's git.
  { ...OMITTED, paths: CLONES.flatMap((clone) => below(`${clone}/.git`, "conventions/drivers", "git-crypt")) },

  { ...COPIED, paths: ["encryption-keys"], loss: LOST_SECRETS },
  { backup: "copy", move: "report", paths: [KEY_VARIABLE_FILE], loss: LOST_SECRETS },
  {
    backup: "copy",
    // Moves with the accounts, so that it never replaces the key of other accounts.
    move: "convert",
    paths: [ACCOUNT_SECRETS],
    loss: "authenticator apps and backup codes do not work; their users need `diminuendo operator recover`",
  },
  { ...COPIED, paths: ["api-keys/secret"], loss: "no existing API key works" },
  { ...COPIED, paths: ["sign-ins", "tenants/*/sign-ins"], loss: "agents have to be signed in again" },
  // Agents files of `diminuendo open`. A cluster reads only the file that `AGENTS_FILE` names.
  { backup: "copy", move: "report", paths: ["agents.json", "found-agents.json"] },
  { backup: "copy", move: "omit", paths: ["sandbox-switch", "loose-objects"] },

  { ...CONVERTED, paths: databases("platform.db", "identity/identity.db", "sessions/*/session.db") },
  { ...CONVERTED, paths: databases("tenants/*/registry.db", "tenants/*/rooms.db") },
  { ...CONVERTED, paths: ["journal", "concordance", "tenants/*/rooms.parked.journal", "sessions/*/parked.journal"] },

  // Of the running process, or created again by the next one.
  { ...OMITTED, paths: ["process", "stopped-process", "restart-rejected", "open-logs", "hosts", "incoming", "trash", "authorities.pem"] },
  { ...OMITTED, paths: ["drain-report", "drain-accepts-loss"] },
  { ...OMITTED, paths: ["paired-devices.json*", "closed-tenants.json*"] },
  { ...OMITTED, paths: ["git-proxy", "owner-key", "owner-key.new", "concordance-keys.json", "cluster-id*", "tenants/*/search.db*"] },
  {
    ...OMITTED,
    paths: ["sessions/*/.claude", "grantable-hosts", "key-origins.json*", "handover", "upgrade", "upgrade.new", "before-upgrade"],
  },
  // Unfinished files, which may contain a key.
  { ...OMITTED, paths: ["encryption-keys", "api-keys/secret", ACCOUNT_SECRETS, "sandbox-defaults"].map((path) => `${path}.${ANY_UUID}`) },
  { ...OMITTED, paths: ["assistant.json.new", "concordance-keys.json.new", "git-proxy.new", "identity/*.new", "sessions/*/*.new"] },
  { ...OMITTED, paths: ["audiences.json.new", "authorities.pem.new", "open-logs.new", "process.new", "restart-rejected.new"] },
  { ...OMITTED, paths: ["sandbox-switch.*", "session-copies", "grantable-hosts.new", "tenants/*/host-grants.json.new"] },
  // Scratch space, and copies of the accounts from before an upgrade.
  { ...OMITTED, paths: [...below("sessions/*", "delivery", "git-*", "lfs-push"), "tenants/*/configuration.part*"] },
  { ...OMITTED, paths: ["identity/identity.db.before-*"] },
  { ...OMITTED, stays: true, paths: ["gateway.lock", "gateway.lock-journal", "gateway.log*", "launcher", "caches", "lost+found"] },
  { ...OMITTED, stays: true, paths: ["programs", UNPACKED, "restore-unfinished", `${REPLACED}*`] },
  // A copy must not pass for its original.
  { ...OMITTED, stays: true, paths: ["folder-id*"] },
  // A copy must not delete the instances of its original.
  { backup: "omit", move: "copy", stays: true, paths: ["podium"] },
];

const MATCHERS = RULES.map((rule) => {
  const source = rule.paths.join("|").replace(/[.+]/g, "\\$&").replaceAll("*", "[^/]*");
  return { rule, pattern: new RegExp(`^(?:${source})$`) };
});

/** Returns the rule that names a path; undefined for other entries, such as the content of a workspace. */
export function findFolderRule(path: string): FolderRule | undefined {
  return MATCHERS.find(({ pattern }) => pattern.test(path))?.rule;
}

/** Whether a backup does not copy an entry as it is. */
export function isOmitted(path: string): boolean {
  return (findFolderRule(path)?.backup ?? "copy") !== "copy";
}

/** Whether a restore leaves an entry of the data folder in place. */
export function isStaying(name: string): boolean {
  return findFolderRule(name)?.stays === true;
}

/** Returns the treatment of an entry by a move into or out of a cluster. */
export function moveTreatment(path: string): FolderRule["move"] {
  return findFolderRule(path)?.move ?? (path.includes("/") ? "copy" : "report");
}

/** Returns what happens without a key; null if the path is not a key. */
export function lossWithout(path: string): string | null {
  return findFolderRule(path)?.loss ?? null;
}

/** Whether an entry of the data folder is a key, or may contain one. */
export function mayHaveKeys(name: string): boolean {
  return RULES.some(({ loss, paths }) => loss !== undefined && paths.some((path) => path.split("/")[0] === name));
}

/** Whether only an operator can have put a symlink at a path, for example to another disk. Backups and moves follow no other symlinks. */
export function isOperatorsPlace(path: string): boolean {
  return /^([^/]+|(identity|api-keys|sessions|tenants)\/[^/]+|tenants\/[^/]+\/[^/]+)$/.test(path);
}
