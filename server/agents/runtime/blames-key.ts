/** Wordings by which providers and agents report a missing or rejected key. */
const KEY_PROBLEM =
  /\b(?:invalid|incorrect|missing|no)[ _](?:x-)?api[ _-]?key|api[ _-]?key[ _](?:is )?(?:not valid|invalid|missing|expired)|authentication_error|401 Unauthorized|\(HTTP 401\)|missing environment variable: `\w+_KEY`/i;

/** Whether an error message reports a missing or rejected key. */
export function blamesKey(message: string): boolean {
  return KEY_PROBLEM.test(message);
}
