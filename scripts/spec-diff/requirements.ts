import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Changes } from "./change.ts";
import { paired } from "./pairs.ts";

/** Levels in ascending order. */
const REQUIREMENT_LEVELS = ["MAY", "SHOULD", "MUST"];

/** Compares the requirements for servers. */
export function compareRequirements(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.requirements, after.requirements, ({ id }) => id);
  for (const { id, sentence } of removed) changes.breaks("requirement-removed", id, sentence, undefined, "clients rely on it");
  for (const { id, sentence } of added) changes.keeps("requirement-added", id, undefined, sentence, "servers guarantee more");
  for (const [old, now] of both) {
    const stronger = REQUIREMENT_LEVELS.indexOf(now.level) > REQUIREMENT_LEVELS.indexOf(old.level);
    if (old.level !== now.level && stronger) {
      changes.keeps("requirement-strengthened", now.id, old.level, now.level, "servers guarantee more");
    } else if (old.level !== now.level) {
      changes.breaks("requirement-weakened", now.id, old.level, now.level, "clients rely on it");
    }
    if (old.sentence !== now.sentence) {
      changes.keeps("requirement-reworded", now.id, old.sentence, now.sentence, "ids are permanent, so its meaning must be unchanged");
    }
  }
}
