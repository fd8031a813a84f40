/** Returns the issues of data whose schema has a problem. */
export function uncheckable(problem: string): { message: string }[] {
  return [{ message: `cannot be checked, because the schema ${problem}` }];
}
