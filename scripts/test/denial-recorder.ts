/* Records which access checks have rejected in this process. `denials.ts` inserts the calls into the gateway's modules. */

/** Error codes and HTTP statuses that deny access. */
export const DENIAL_CODES: readonly unknown[] = [
  "FORBIDDEN",
  "STEP_UP_REQUIRED",
  "JOIN_DENIED",
  "UNAUTHENTICATED",
  "AUTH_FAILED",
  "TENANT_SUSPENDED",
  "TENANT_ARCHIVED",
  401,
  403,
];

const rejected = new Set<string>();

/** Records a site that creates a denial, and returns its code. @public */
export function deny<Code>(site: string, code: Code): Code {
  rejected.add(site);
  return code;
}

/** Returns a function that calls a guard, and records the site if the guard throws or rejects with a denial. @public */
export function watch(site: string, guard: (...args: unknown[]) => unknown, receiver?: unknown): (...args: unknown[]) => unknown {
  const record = (error: unknown): never => {
    const { code, status } = Object(error) as { code?: unknown; status?: unknown };
    if (DENIAL_CODES.includes(code ?? status)) rejected.add(site);
    throw error;
  };
  return (...args) => {
    try {
      const result = guard.apply(receiver, args);
      return result instanceof Promise ? result.catch(record) : result;
    } catch (error) {
      return record(error);
    }
  };
}

/** Returns the sites that have rejected since the last call. */
export function takeDenials(): string[] {
  const sites = [...rejected].sort();
  rejected.clear();
  return sites;
}
