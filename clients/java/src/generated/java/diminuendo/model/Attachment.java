// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** A file sent with a prompt. */
@Variant(type = InlineAttachment.class, field = "data", value = "")
@Variant(type = FileAttachment.class, field = "fileId", value = "")
public sealed interface Attachment permits InlineAttachment, FileAttachment, Unknown {}
