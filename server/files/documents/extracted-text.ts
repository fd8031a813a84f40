/** The text of a document. */
export interface ExtractedText {
  /** Empty if nothing can be read. */
  readonly text: string;
  /** Whether the document continues after the text. */
  readonly isCut: boolean;
  /** Sentences about content that cannot be read, for people and models. */
  readonly problems: readonly string[];
  /** Number of pages, for a PDF that can be opened. */
  readonly pages?: number;
  /** Legacy encoding of a text file, which is a guess. */
  readonly encoding?: string;
}

export function unreadable(problem: string): ExtractedText {
  return { text: "", isCut: false, problems: [problem] };
}

/** Shortens a text to a number of UTF-16 units, without splitting a character. Pure. */
export function cutTo(extracted: ExtractedText, maxLength: number): ExtractedText {
  if (extracted.text.length <= maxLength) return extracted;
  return { ...extracted, text: extracted.text.slice(0, maxLength).replace(/[\ud800-\udbff]$/, ""), isCut: true };
}
