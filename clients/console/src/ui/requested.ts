import { withRecentSignIn } from "../gateway/sign-in/step-up.ts";
import { type FieldNames, rejectionText } from "./rejection-text.ts";

/** Makes a change, after a new sign-in if it requires one. @throws Error with a message for the person, which names the field */
export async function requested<Result>(change: () => Promise<Result>, names?: FieldNames): Promise<Result> {
  try {
    return await withRecentSignIn(change);
  } catch (error) {
    throw new Error(rejectionText(error, names), { cause: error });
  }
}
