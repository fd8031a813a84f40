import type { CommitReceipt, DeliveryReceipt, ProblemDetails } from "../../../../generated/gateway/types.ts";
import type { startReview } from "../../deliveries/testing/test-review.ts";

type Review = Pick<Awaited<ReturnType<typeof startReview>>, "call" | "changes">;

export const RULE = { ".gitattributes": "secrets/** filter=crypt\n" };

/** Commits the files of a session. */
export async function commit({ call, changes }: Review, fields: object = {}): Promise<CommitReceipt & Partial<ProblemDetails>> {
  return call<CommitReceipt>("POST", "/commits", { message: "Work", tree: (await changes()).to, ...fields });
}

/** Delivers the newest commit of a session. */
export async function deliver({ call, changes }: Review, how = "branch"): Promise<DeliveryReceipt & Partial<ProblemDetails>> {
  return call<DeliveryReceipt>("POST", "/deliveries", { commit: (await changes()).head, how });
}
