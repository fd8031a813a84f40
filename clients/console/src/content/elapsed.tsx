import type { JSX } from "preact";
import { now } from "../page/clock.ts";
import { duration } from "../page/format.ts";

/** Time since a moment in Unix ms, counted while it is shown. */
export function Elapsed({ since }: { since: number }): JSX.Element {
  return <>{duration(Math.max(0, Math.floor((now.value - since) / 1000) * 1000))}</>;
}
