/** Length of a text that counts as a further value. */
const TEXT_PER_VALUE = 64;

/** Counts the values in JSON, at all levels. */
export function countValues(json: unknown): number {
  let count = 0;
  const values = [json];
  for (const value of values) {
    count += 1 + (typeof value === "string" ? Math.floor(value.length / TEXT_PER_VALUE) : 0);
    if (typeof value === "object" && value !== null) for (const each of Object.values(value)) values.push(each);
  }
  return count;
}
