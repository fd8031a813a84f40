// Generated from scripts/generate/client-runtime/resume-cursor.ts by `npm run generate`. Do not edit.

/**
 * The position of a subscription, and the changes to skip when it resumes. Several changes may share a revision, and only a later
 * revision shows that it is complete. So a subscription resumes after the last complete revision, and skips as many changes of the
 * next one as it has received already. Their order does not change, even on another node.
 */
export class ResumeCursor {
  #complete: number | null;
  /** The revision of the last change received, and the number of its changes received. */
  #revision = 0;
  #count = 0;
  /** Number of changes of that revision still to be skipped. */
  #repeated = 0;

  /** @param since null to start with the first subscription */
  constructor(since: number | null) {
    this.#complete = since;
  }

  /** The last complete revision; null before the first subscription. */
  get since(): number | null {
    return this.#complete;
  }

  /** A subscription was confirmed. Without `since`, the first one sets the start position. */
  confirmed(revision: number): void {
    this.#complete ??= revision;
  }

  /** Every change up to a revision was received. */
  reached(revision: number): void {
    if (this.#complete !== null && revision > this.#complete && revision >= this.#revision) {
      this.#complete = revision;
      this.#count = 0;
    }
  }

  /** The subscription restarts after `since`. */
  restarted(): void {
    this.#repeated = this.#count;
  }

  /** Handles a change. @returns whether it is new */
  take(revision: number): boolean {
    if (this.#complete === null || revision <= this.#complete || revision < this.#revision) return false;
    if (revision > this.#revision) {
      // All lower revisions are complete.
      this.#complete = revision - 1;
      this.#revision = revision;
      this.#count = 1;
      this.#repeated = 0;
      return true;
    }
    if (this.#repeated > 0) {
      this.#repeated -= 1;
      return false;
    }
    this.#count += 1;
    return true;
  }
}
