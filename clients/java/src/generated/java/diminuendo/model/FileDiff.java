// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The difference of one file.
 * @param hunks Empty if the file is binary or too large.
 * @param binary Whether git treats the file as binary.
 * @param tooLarge True if a version exceeds {@code fileBytes} or {@code diffLines}. Absent otherwise. Optional.
 * @param oldContent Earlier text. Absent if the file did not exist, is binary or is too large. Optional.
 * @param newContent New text. Absent if the file was deleted, is binary or is too large. Optional.
 * @param assumedEncoding Encoding in which lines that are not UTF-8 were read. It keeps all bytes distinct, but may show wrong characters. Absent for UTF-8. Values: {@code ISO-8859-1}. Optional.
 */
public record FileDiff(
    List<DiffHunk> hunks,
    boolean binary,
    Boolean tooLarge,
    String oldContent,
    String newContent,
    String assumedEncoding) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<DiffHunk> hunks;
    private boolean binary;
    private Boolean tooLarge;
    private String oldContent;
    private String newContent;
    private String assumedEncoding;

    private Builder() {}

    /** Empty if the file is binary or too large. */
    public Builder hunks(List<DiffHunk> value) { this.hunks = value; return this; }
    /** Whether git treats the file as binary. */
    public Builder binary(boolean value) { this.binary = value; return this; }
    /** True if a version exceeds {@code fileBytes} or {@code diffLines}. Absent otherwise. Optional. */
    public Builder tooLarge(boolean value) { this.tooLarge = value; return this; }
    /** Earlier text. Absent if the file did not exist, is binary or is too large. Optional. */
    public Builder oldContent(String value) { this.oldContent = value; return this; }
    /** New text. Absent if the file was deleted, is binary or is too large. Optional. */
    public Builder newContent(String value) { this.newContent = value; return this; }
    /** Encoding in which lines that are not UTF-8 were read. It keeps all bytes distinct, but may show wrong characters. Absent for UTF-8. Values: {@code ISO-8859-1}. Optional. */
    public Builder assumedEncoding(String value) { this.assumedEncoding = value; return this; }

    public FileDiff build() { return new FileDiff(hunks, binary, tooLarge, oldContent, newContent, assumedEncoding); }
  }
}
