import { BaseSequencer, type TestSpecification } from "vitest/node";

/**
 * Returns a sequencer that starts some files first, so that none of them runs alone at the end. Vitest knows how long each file takes
 * only after a first run.
 *
 * @param paths the slowest files, in the order in which they start
 */
export function slowestFirst(paths: readonly string[]): typeof BaseSequencer {
  const rank = ({ moduleId }: TestSpecification) => {
    const index = paths.findIndex((path) => moduleId.endsWith(path));
    return index === -1 ? paths.length : index;
  };
  return class extends BaseSequencer {
    override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
      return (await super.sort(files)).toSorted((left, right) => rank(left) - rank(right));
    }
  };
}
