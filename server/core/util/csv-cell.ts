/** Beginning of a formula. In many countries, spreadsheets also begin a new cell at each semicolon. */
const CSV_FORMULA = /[=+\-@＝＋－＠](?<=(?:^|[;\t\r\n])\s*.)/g;

/** Returns a cell of a CSV file. Apostrophes prevent that a spreadsheet executes formulas in it. */
export function csvCell(text: string): string {
  const safe = text.replaceAll(CSV_FORMULA, "'$&");
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
