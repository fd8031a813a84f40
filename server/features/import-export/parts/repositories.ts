import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { canonicalId, requirePermission } from "../../../core/request/authorize.ts";
import { isoTime } from "../../../core/util/text.ts";
import { checkSettings, isAt, newSettings, presentCloneSettings } from "../../../repositories/registration.ts";
import type { RepositoryFields } from "../../../repositories/remotes/repository-store.ts";
import { listEntry } from "../archive/archive-format.ts";
import { TransferError } from "../transfer-error.ts";
import { type ArchivePart, timeIn } from "./archive-part.ts";

/** Registered repositories. An archive never names a credential: its author would choose the server that receives the token. */
export const repositories: ArchivePart<"repositories"> = {
  name: "repositories",
  keyOf: ({ id }) => canonicalId(id),

  async export({ repositories: { store }, tenantId, tally }) {
    return (await store.all(tenantId)).reverse().map(({ id, kind, location, name, credential, createdBy, createdAt, ...settings }) => {
      if (credential !== null) {
        const message = `The repository "${name}" is exported without its credential ${credential}. Choose it again after an import.`;
        tally.warn({ entry: listEntry("repositories") }, message);
      }
      return {
        id,
        kind,
        location,
        name,
        ...presentCloneSettings(settings),
        ...(settings.autoReview && { autoReview: settings.autoReview }),
        createdBy,
        createdAt: isoTime(createdAt),
      };
    });
  },

  async importer(context) {
    const { tenantId, membership, by, authorOf, repositoryIds } = context;
    const { store, registration } = context.repositories;
    const present: RepositoryFields[] = await store.all(tenantId);
    return async (item) => {
      requirePermission(membership, "integration:manage");
      const { kind } = item;
      const id = canonicalId(item.id);
      if (present.some((other) => other.id === id)) return null;
      const location = await registration.locationOf(tenantId, item);
      const same = present.find((other) => isAt(other, { kind, location }));
      if (same !== undefined) {
        repositoryIds.set(id, same.id);
        return null;
      }
      if (present.length >= LIMITS.repositories) throw new TransferError(`The tenant has ${LIMITS.repositories} repositories already.`);
      const settings = { ...newSettings(item, location), autoReview: item.autoReview ?? null };
      checkSettings(kind, settings);
      const author = { createdBy: authorOf(item.createdBy), createdAt: timeIn(item.createdAt, context) };
      const repository = { id, kind, location, ...settings, ...author, version: 1 };
      present.push(repository);
      // Its mirror is created on first use.
      return () => store.insert(tenantId, repository, by.origin, []);
    };
  },
};
