import type { CommitReceipt, DeliveryReceipt, ProblemDetails } from "../../../../generated/gateway/types.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { sh, type startReview } from "../../deliveries/testing/test-review.ts";

type Review = Pick<Awaited<ReturnType<typeof startReview>>, "call" | "changes">;

export const RULE = { ".gitattributes": "secrets/** filter=crypt\n" };
export const BASE64 = "git config filter.crypt.clean base64; git config filter.crypt.smudge 'base64 -d'";

/** Returns a folder with the file `secrets/a`, which has gone through a filter. */
export async function filteredFolder(setUp = BASE64): Promise<string> {
  const folder = await createRepository(RULE);
  await sh(folder, `${setUp}\nmkdir secrets; echo one > secrets/a; git add -A; git commit -qm Secret`);
  return folder;
}

/** Commits the files of a session. */
export async function commit({ call, changes }: Review, fields: object = {}): Promise<CommitReceipt & Partial<ProblemDetails>> {
  return call<CommitReceipt>("POST", "/commits", { message: "Work", tree: (await changes()).to, ...fields });
}

/** Delivers the newest commit of a session. */
export async function deliver({ call, changes }: Review, how = "branch"): Promise<DeliveryReceipt & Partial<ProblemDetails>> {
  return call<DeliveryReceipt>("POST", "/deliveries", { commit: (await changes()).head, how });
}
