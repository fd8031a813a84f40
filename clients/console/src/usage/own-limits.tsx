import type { JSX } from "preact";
import { rest } from "../gateway/rest.ts";
import { useLoaded } from "../ui/use-loaded.ts";

/** Names the limits that the budget has for the person, and who changes them. */
export function OwnLimits(): JSX.Element | null {
  const { value } = useLoaded(async () => (await rest.billing.ownUsage({ by: "day", limit: 1 })).body.limits ?? null, []);
  if (value === null) return null;
  const sentences = Object.entries(value).flatMap(([period, { soft, hard }]) => [
    ...(hard === undefined ? [] : [`Your limit is ${hard} credits a ${period}.`]),
    ...(soft === undefined ? [] : [`You are notified above ${soft} credits a ${period}.`]),
  ]);
  return <p class="soft">{sentences.join(" ")} An owner or billing administrator can change that.</p>;
}
