// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/**
 * A file sent with a prompt.
 * <p>It becomes a file in the workspace's folder {@code attachments}. In its name, {@code _} replaces special characters. The name is shortened to 100
 * characters and 240 bytes, and gets a number if it is taken. If the agent accepts them, the prompt also contains PNG, JPEG, GIF and WebP
 * images, audio, and texts of up to 256 KiB. For other files, an agent program receives the path.
 */
@Variant(type = InlineAttachment.class, field = "data", value = "")
@Variant(type = FileAttachment.class, field = "fileId", value = "")
public sealed interface Attachment permits InlineAttachment, FileAttachment, Unknown {}
