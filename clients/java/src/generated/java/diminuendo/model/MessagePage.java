// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of a session's messages, in chronological order. The first page contains the newest messages.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param filesLost The last loss of files in the part of the log that this page covers; the first page reaches to its end. Absent if there is none. Optional.
 */
public record MessagePage(
    List<HistoryMessage> items,
    @JsonInclude String nextCursor,
    FilesLost filesLost) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<HistoryMessage> items;
    private String nextCursor;
    private FilesLost filesLost;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<HistoryMessage> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** The last loss of files in the part of the log that this page covers; the first page reaches to its end. Absent if there is none. Optional. */
    public Builder filesLost(FilesLost value) { this.filesLost = value; return this; }

    public MessagePage build() { return new MessagePage(items, nextCursor, filesLost); }
  }
}
