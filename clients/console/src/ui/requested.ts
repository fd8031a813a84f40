import { withRecentSignIn } from "../gateway/step-up.ts";
import { reasonOf } from "../settings/row.tsx";

/** Makes a change, after a new sign-in if it requires one. @throws Error with a message for the person, which names the field */
export async function requested<Result>(change: () => Promise<Result>): Promise<Result> {
  try {
    return await withRecentSignIn(change);
  } catch (error) {
    throw new Error(reasonOf(error), { cause: error });
  }
}
