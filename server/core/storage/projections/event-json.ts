/** Returns the `type` of a serialized event. It is the first field, so the rest need not be parsed. */
export function eventTypeOf(json: string): string {
  const start = json.indexOf('"type":"') + 8;
  return json.slice(start, json.indexOf('"', start));
}
