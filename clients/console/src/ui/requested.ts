import { GatewayError } from "#sdk";
import { withRecentSignIn } from "../gateway/sign-in/step-up.ts";

/** Words for the fields of a request, by their names in the API. */
type FieldNames = Readonly<Record<string, string>>;

/** Makes a change, after a new sign-in if it requires one. @throws Error with a message for the person, which names the field */
export async function requested<Result>(change: () => Promise<Result>, names?: FieldNames): Promise<Result> {
  try {
    return await withRecentSignIn(change);
  } catch (error) {
    throw new Error(rejectionText(error, names), { cause: error });
  }
}

/** Returns the reason for which the gateway rejected a change, with the message about the field if there is one. */
export function rejectionText(error: unknown, names: FieldNames = {}): string {
  const [detail] = error instanceof GatewayError ? error.details : [];
  if (detail === undefined) return (error as Error).message;
  // Items of lists have no name of their own.
  const field = detail.path.split("/").findLast((name) => !/^\d*$/.test(name)) ?? "";
  return Object.hasOwn(names, field) ? `${names[field]} ${detail.message}.` : `${field} ${detail.message}`;
}
