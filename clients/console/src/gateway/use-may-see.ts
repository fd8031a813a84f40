import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Page } from "../page-declaration.ts";
import { identity, may } from "./client.ts";
import { rest } from "./rest.ts";

/** The last response, so that the tab for operators does not flicker between pages. */
const known = signal<{ readonly userId: string; readonly isOperator: boolean } | null>(null);

/** Returns a function that checks whether menus show a page to the person. */
export function useMaySee(): (page: Page) => boolean {
  const isOperator = useIsOperator();
  return ({ permission }) => (permission === "operator" ? isOperator : permission === undefined || may(permission));
}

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
