package diminuendo;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A file to upload.
 *
 * @param name The name of the file.
 * @param mediaType The type of the content.
 * @param content The content, which is read again for each attempt.
 */
public record FileUpload(String name, String mediaType, BodyPublisher content) {
  private static final String BYTES = "application/octet-stream";

  /** Returns an upload of bytes in memory. */
  public static FileUpload of(String name, byte[] content) {
    return new FileUpload(name, BYTES, BodyPublishers.ofByteArray(content));
  }

  /** Returns an upload that is streamed from a file. */
  public static FileUpload of(Path file) throws IOException {
    var mediaType = Objects.requireNonNullElse(Files.probeContentType(file), BYTES);
    return new FileUpload(file.getFileName().toString(), mediaType, BodyPublishers.ofFile(file));
  }

  BodyPublisher asPart(String boundary) {
    var head = "--%s\r\nContent-Disposition: form-data; name=\"file\"; filename=\"%s\"\r\nContent-Type: %s\r\n\r\n"
        .formatted(boundary, escape(name), escape(mediaType));
    return BodyPublishers.concat(BodyPublishers.ofString(head), content, BodyPublishers.ofString("\r\n"));
  }

  /** Escapes a value as browsers do. */
  private static String escape(String text) {
    return text.replace("\"", "%22").replace("\r", "%0D").replace("\n", "%0A");
  }
}
