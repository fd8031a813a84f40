/** Maximum length of a name, in UTF-16 units. Fits the limits of file systems in any encoding. */
const MAX_ATTACHMENT_NAME_UNITS = 80;

/** Assigns unique and safe file names to the attachments of a prompt. */
export class AttachmentNames {
  readonly #taken = new Set<string>();

  /**
   * Returns an unused name.
   *
   * @param uri the client's URI or name of the attachment, whose last segment becomes the name
   * @param mimeType determines the name if there is no usable URI
   */
  take(uri: string | null | undefined, mimeType: string): string {
    const name = safeName(lastUriSegment(uri ?? "")) || defaultFileName(mimeType);
    const dot = name.lastIndexOf(".");
    const [stem, extension] = dot > 0 ? [name.slice(0, dot), name.slice(dot)] : [name, ""];
    let free = name;
    for (let number = 2; this.#taken.has(free.toLowerCase()); number++) free = `${stem}-${number}${extension}`;
    this.#taken.add(free.toLowerCase());
    return free;
  }
}

/** Returns the last segment of a path or URI, decoded, without query and fragment. */
function lastUriSegment(uri: string): string {
  const parts = uri.replace(/[?#].*$/s, "").split(/[\\/]/);
  const last = parts.findLast((part) => part !== "") ?? "";
  try {
    return decodeURIComponent(last);
  } catch {
    return last;
  }
}

/** Removes folders, leading dots and control characters. Returns an empty text if no letter or digit is left. */
function safeName(name: string): string {
  const plain = name.replace(/[^\p{L}\p{M}\p{N}._ -]/gu, "_").replace(/^[. ]+/, "");
  const short = plain.slice(-MAX_ATTACHMENT_NAME_UNITS).toWellFormed().replaceAll("\uFFFD", "").trim();
  return /[\p{L}\p{N}]/u.test(short) ? short : "";
}

/** Returns a name for a media type, for example `image.png` for `image/png`. */
function defaultFileName(mimeType: string): string {
  const [type = "", subtype = ""] = mimeType.toLowerCase().split(";", 1).join("").split("/");
  const extension = /^(?:x-)?([a-z0-9]{1,10})/.exec(subtype)?.[1];
  const stem = /^[a-z]{1,20}$/.test(type) && type !== "application" ? type : "file";
  return extension === undefined ? stem : `${stem}.${extension}`;
}
