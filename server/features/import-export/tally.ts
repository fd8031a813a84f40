import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { OmittedParts, TransferCount, TransferProblem, TransferReport } from "../../../generated/gateway/types.ts";
import { truncate } from "../../core/security/error-message.ts";
import { inOneLine } from "../../core/util/text.ts";

/** Position of a problem in an archive. */
export type Location = Pick<TransferProblem, "entry" | "position">;

/** Maximum number of different reasons for omitted parts. Their names can come from the imported file. */
const REASONS = 50;

/** Content of a `Tally`, as it is passed between threads. */
export interface TallySnapshot {
  readonly counts: TransferCount[];
  readonly problems: TransferProblem[];
  readonly omitted: OmittedParts[];
  errors: number;
  warnings: number;
}

/** Collects the numbers and problems of an export or import. */
export class Tally {
  #found = nothing();

  get findings(): Readonly<TallySnapshot> {
    return this.#found;
  }

  count(kind: string, outcome: "done" | "existing" | "failed", count = 1): void {
    if (count === 0) return;
    const { counts } = this.#found;
    const known = counts.find((counted) => counted.kind === kind);
    if (known === undefined) counts.push({ kind, done: 0, existing: 0, failed: 0, [outcome]: count });
    else known[outcome] += count;
  }

  /** Records that something was left out. */
  error(location: Location, message: string): void {
    this.#found.errors++;
    this.#keep({ severity: "error", ...location, message });
  }

  /** Records that a whole item was left out. */
  fail(kind: string, location: Location, message: string): void {
    this.count(kind, "failed");
    this.error(location, message);
  }

  warn(location: Location, message: string): void {
    this.#found.warnings++;
    this.#keep({ severity: "warning", ...location, message });
  }

  omit(given: string, count = 1): void {
    if (count === 0) return;
    const { omitted } = this.#found;
    const isListed = omitted.length < REASONS || omitted.some(({ reason }) => reason === given);
    const reason = isListed ? shown(given) : "other parts";
    const known = omitted.find((parts) => parts.reason === reason);
    if (known === undefined) omitted.push({ reason, count });
    else known.count += count;
  }

  /** Returns the findings, and forgets them. */
  take(): TallySnapshot {
    const found = this.#found;
    this.#found = nothing();
    return found;
  }

  add({ counts, problems, omitted, errors, warnings }: TallySnapshot): void {
    for (const counted of counts) {
      for (const outcome of ["done", "existing", "failed"] as const) this.count(counted.kind, outcome, counted[outcome]);
    }
    for (const problem of problems) this.#keep(problem);
    for (const { reason, count } of omitted) this.omit(reason, count);
    this.#found.errors += errors;
    this.#found.warnings += warnings;
  }

  report({ bytes, contentHash }: Pick<TransferReport, "bytes" | "contentHash">): TransferReport {
    const { counts, errors, warnings } = this.#found;
    return { counts, bytes, ...(contentHash === undefined ? {} : { contentHash }), errors, warnings };
  }

  #keep(problem: TransferProblem): void {
    const { problems } = this.#found;
    if (problems.length >= LIMITS.transferProblems) return;
    problems.push({ ...problem, entry: shown(problem.entry), message: shown(problem.message) });
  }
}

function nothing(): TallySnapshot {
  return { counts: [], problems: [], omitted: [], errors: 0, warnings: 0 };
}

/** Makes a text short and visible. It may contain names from the archive. */
function shown(text: string): string {
  return inOneLine(truncate(text, LIMITS.errorMessageLength));
}
