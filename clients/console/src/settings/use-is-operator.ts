import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";

/** The last answer, so that the tab for operators does not flicker between pages. */
const known = signal<{ readonly userId: string; readonly isOperator: boolean } | null>(null);

/** Returns whether the person is an operator of the gateway; false until it is known. */
export function useIsOperator(): boolean {
  const userId = may("session:read") ? identity.value?.userId : undefined;
  useEffect(() => {
    if (userId === undefined || known.value?.userId === userId) return;
    rest.tenants.readOperatorStatus().then(
      ({ body }) => {
        known.value = { userId, ...body };
      },
      // The next page of the settings asks again.
      () => undefined,
    );
  }, [userId]);
  return known.value !== null && known.value.userId === userId && known.value.isOperator;
}
