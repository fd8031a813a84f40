// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * An image, a sound or another file that an agent shows or a user sends. The content is in {@code data} or, if it is too
 * large for an event, can be downloaded from {@code url}. Without content it is a link to a file of the workspace ({@code path}) or
 * to an external resource ({@code url}).
 * @param mimeType Media type, for example {@code image/png}.
 * @param data Content of the file, in base64. Optional.
 * @param url Address of the file. A value that begins with {@code /} is a path of the gateway's REST API: append it to the gateway's
 * address. If {@code data} is present, the address that the content comes from. Optional.
 * @param path Path of the file, relative to the workspace. Optional.
 * @param name Display name. Optional.
 * @param size Size in bytes. Optional.
 * @param fileId The uploaded file that a user sent. It may have been deleted since; the content above remains. Optional.
 */
public record Media(
    String mimeType,
    String data,
    String url,
    String path,
    String name,
    Long size,
    String fileId) {}
