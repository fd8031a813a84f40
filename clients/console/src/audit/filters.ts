/** Conditions for the entries on the page, as in its address. Empty texts do not restrict it. */
export interface AuditFilters {
  /** Words that entries contain. */
  readonly search: string;
  /** Originator, for example `user:ada`. */
  readonly actor: string;
  /** One of `KINDS`. */
  readonly kind: string;
  /** Path of a resource, for example `sessions/{sessionId}`. */
  readonly subject: string;
  /** First and last day, as `YYYY-MM-DD` in the person's time zone. */
  readonly from: string;
  readonly to: string;
}

export const NO_FILTERS: AuditFilters = { search: "", actor: "", kind: "", subject: "", from: "", to: "" };
const NAMES = Object.keys(NO_FILTERS) as (keyof AuditFilters)[];

/** Prefixes of the types of each kind of entry. */
const KINDS = {
  members: "member.joined,member.added,member.role_changed,member.email_changed,member.removed,member.erased,invitation.,role.",
  "sign-ins": "member.signed,member.sign_in",
  keys: "api_key.",
  sessions: "session.",
  files: "file.",
  settings: "setting.,project.,skill.,device.,configuration.",
  billing: "credits.,budget.",
  denied: "access.",
} as const;

export type Kind = keyof typeof KINDS;

/** Reads the filters from the query of an address. Pure. */
export function readFilters(query: string): AuditFilters {
  const given = new URLSearchParams(query);
  const filters = Object.fromEntries(NAMES.map((name) => [name, given.get(name) ?? ""])) as unknown as AuditFilters;
  const day = (text: string) => (dayStart(text, 0) === null ? "" : text);
  return { ...filters, kind: Object.hasOwn(KINDS, filters.kind) ? filters.kind : "", from: day(filters.from), to: day(filters.to) };
}

/** Returns the filters as the query of an address. Pure. */
export function filterQuery(filters: AuditFilters): string {
  const query = new URLSearchParams(NAMES.filter((name) => filters[name] !== "").map((name) => [name, filters[name]])).toString();
  return query === "" ? "" : `?${query}`;
}

/** Parameters of requests for entries. */
export interface AuditRequest {
  readonly search?: string;
  readonly actor?: string;
  readonly type?: string;
  readonly subject?: string;
  readonly from?: string;
  readonly to?: string;
}

/** Returns the parameters of a request for the entries. Pure. */
export function auditRequest({ search, actor, kind, subject, from, to }: AuditFilters): AuditRequest {
  const parameters = {
    search: search.trim(),
    actor,
    type: kind === "" ? "" : KINDS[kind as Kind],
    subject,
    from: dayStart(from, 0) ?? "",
    to: dayStart(to, 1) ?? "",
  };
  return Object.fromEntries(Object.entries(parameters).filter(([, value]) => value !== ""));
}

/** Returns the start of a day, or of one after it; null if there is no such day. */
function dayStart(day: string, later: number): string | null {
  const [, year, month, date] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(day) ?? [];
  if (year === undefined || Number.isNaN(Date.parse(day))) return null;
  return new Date(Number(year), Number(month) - 1, Number(date) + later).toISOString();
}
