import { SECRETS_FILE } from "../../../identity/provider/secrets.ts";

/* Says how backups treat the entries of a data folder. Whatever no rule names is copied as it is. */

/** File of a backup with the state of the embedded Concordance. */
export const CONFIGURATION_FILE = "concordance.db";
/** File of a backup with the value of `ENCRYPTION_KEYS`. */
export const KEY_VARIABLE_FILE = "encryption-keys.env";
export const ACCOUNT_SECRETS = `identity/${SECRETS_FILE}`;
/** Folder into which a restore unpacks. */
export const UNPACKED = "restore-unpacked";
/** Prefix of the folders into which a restore moves the data that it replaces. */
export const REPLACED = "before-restore-";

/** Entries that a restore leaves in place, and that backups omit. */
export const STAYING =
  /^(gateway\.lock(-journal)?|gateway\.log[^/]*|launcher|caches|lost\+found|restore-(unpacked|unfinished)|before-restore-[^/]+)$/;

const OMITTED = [
  STAYING,
  // Of the running process, or created again by the next one.
  /^(process|stopped-process|restart-rejected|open-logs|hosts|incoming|trash|authorities\.pem|git-proxy|concordance-keys\.json)$/,
  /^tenants\/[^/]+\/search\.db[^/]*$/,
  /^sessions\/[^/]+\/delivery$/,
  // Copies of the accounts from before an upgrade, and unfinished files.
  /^identity\/(identity\.db\.before-[^/]+|[^/]+\.new)$/,
  // Copied in a consistent way.
  /^(journal|concordance)$/,
  /^(platform|identity\/identity|tenants\/[^/]+\/(registry|rooms)|sessions\/[^/]+\/session)\.db(-wal|-shm|-journal|\.new)?$/,
  /^(tenants\/[^/]+\/rooms\.|sessions\/[^/]+\/)parked\.journal$/,
];

/** Keys, each with the consequence of its loss. */
const KEYS: readonly (readonly [RegExp, string])[] = [
  [
    /^encryption-keys(\.env)?$/,
    "credentials and the secrets of integrations, webhooks and single sign-on providers cannot be read, and have to be stored again",
  ],
  [/^identity\/secrets\.json$/, "authenticator apps and backup codes do not work; their users need `diminuendo operator recover`"],
  [/^api-keys\/secret$/, "no existing API key works"],
  [/^(tenants\/[^/]+\/)?sign-ins$/, "agents have to be signed in again"],
];

/** Entries that an otherwise empty folder may have, so that a restore finds the keys. */
export const KEY_ENTRIES = /^(encryption-keys(\.env)?|identity|api-keys|sign-ins)$/;

export function isOmitted(path: string): boolean {
  return OMITTED.some((rule) => rule.test(path));
}

/** Returns what happens without a key; null if the path is no key. */
export function lossWithout(path: string): string | null {
  return KEYS.find(([rule]) => rule.test(path))?.[1] ?? null;
}

/** Whether only an operator can have put a link at a path, for example to another disk. Backups follow such links, and no others. */
export function isOperatorsPlace(path: string): boolean {
  return /^([^/]+|(identity|api-keys|sessions|tenants)\/[^/]+|tenants\/[^/]+\/[^/]+)$/.test(path);
}
