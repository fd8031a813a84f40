import { relative } from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { ROOT } from "../build/bundles.ts";
import { ALWAYS } from "./shards.ts";

/**
 * Starts the files of `.ci/always.txt` first, so that the conformance checks do not run alone at the end. Files of a project stay
 * together, because they share workers.
 */
export class ListedFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ moduleId }: TestSpecification) => ALWAYS.indexOf(relative(ROOT, moduleId)) + 1 || ALWAYS.length + 1;
    const sorted = (await super.sort(files)).toSorted((left, right) => rankOf(left) - rankOf(right));
    return [...Map.groupBy(sorted, ({ project }) => project).values()].flat();
  }
}
