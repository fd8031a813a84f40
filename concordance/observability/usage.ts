import type { Duplex } from "node:stream";

/** Counts the uses of something that an operator wants to turn off, such as an old key. */
export class Usage {
  total = 0;
  /** Number of connections that are still open. */
  open = 0;

  /** @param connection given if the use lasts as long as it is open */
  count(connection?: Duplex): void {
    this.total += 1;
    if (connection === undefined || connection.destroyed) return;
    this.open += 1;
    connection.once("close", () => {
      this.open -= 1;
    });
  }
}
