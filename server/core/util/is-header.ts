import { validateHeaderName, validateHeaderValue } from "node:http";

/** Whether HTTP allows the name and the value of a header. */
export function isHeader(name: string, value: string): boolean {
  try {
    validateHeaderName(name);
    validateHeaderValue(name, value);
    return true;
  } catch {
    return false;
  }
}
