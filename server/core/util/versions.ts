/**
 * Compares the numbers of versions such as `2.39.5` or `1.2.0-beta.3`. A collator would take longer to load than git takes to start.
 * Pure.
 */
export function isOlder(version: string, than: string): boolean {
  const own = numbersOf(version);
  const differences = numbersOf(than).map((number, index) => (own[index] ?? 0) - number);
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

function numbersOf(version: string): number[] {
  return version.match(/\d+/g)?.map(Number) ?? [];
}
