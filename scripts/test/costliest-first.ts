import { relative } from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { ROOT } from "../build/bundles.ts";
import { readCosts } from "./costs.ts";

/** Starts expensive files first, so that none runs alone at the end. Files of a project stay together, because they share workers. */
export class CostliestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const costs = readCosts();
    const cpuOf = ({ moduleId }: TestSpecification) => costs.get(relative(ROOT, moduleId))?.cpu ?? 0;
    const sorted = (await super.sort(files)).toSorted((left, right) => cpuOf(right) - cpuOf(left));
    return [...Map.groupBy(sorted, ({ project }) => project).values()].flat();
  }
}
