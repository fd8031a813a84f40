/** Decodes a part of a URL. Returns it unchanged if it is not valid percent-encoded UTF-8. */
export function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
