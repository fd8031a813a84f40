// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A search result.
 * @param type Kind of a search result. See {@link SearchType}.
 * @param subject Path of the resource, as in the journal: for example <code>sessions/{sessionId}</code>, <code>files/{fileId}</code> or <code>settings/{key}</code>.
 * @param title Name of the resource. For a message, the name of its session; for an entry, its type.
 * @param snippet Part of the text around the matches, in one line. An ellipsis stands for omitted text. Empty if the resource has only a name.
 * @param matchedBy Cause of the match: the words of the query, or only a similar meaning. Values: {@code words}, {@code meaning}.
 * @param time Time of the message or entry, of the creation of a session or file, or of the last change of other resources.
 * @param sessionId Session of a result of the type {@code session} or {@code message}. Optional.
 * @param turnId Turn of a message. Optional.
 * @param seq For a message, the {@code seq} of its event, or of the first event of its activity. For an entry, its {@code sequence}. Optional.
 * @param role Author of a message. Values: {@code user}, {@code agent}. Optional.
 * @param activity Kind of work that the snippet of a message shows. Absent for prompts, guidance and answers. See {@link SearchActivity}. Optional.
 * @param agentType Agent type: the name of an entry in the agent catalogue. Optional.
 * @param projectId Project ID, assigned by the gateway. Optional.
 * @param userId User who wrote the message, created the resource, or caused the entry. Optional.
 */
public record SearchHit(
    String type,
    String subject,
    List<MarkedText> title,
    List<MarkedText> snippet,
    String matchedBy,
    Instant time,
    String sessionId,
    String turnId,
    Long seq,
    String role,
    String activity,
    String agentType,
    String projectId,
    String userId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String type;
    private String subject;
    private List<MarkedText> title;
    private List<MarkedText> snippet;
    private String matchedBy;
    private Instant time;
    private String sessionId;
    private String turnId;
    private Long seq;
    private String role;
    private String activity;
    private String agentType;
    private String projectId;
    private String userId;

    private Builder() {}

    /** Kind of a search result. See {@link SearchType}. */
    public Builder type(String value) { this.type = value; return this; }
    /** Path of the resource, as in the journal: for example <code>sessions/{sessionId}</code>, <code>files/{fileId}</code> or <code>settings/{key}</code>. */
    public Builder subject(String value) { this.subject = value; return this; }
    /** Name of the resource. For a message, the name of its session; for an entry, its type. */
    public Builder title(List<MarkedText> value) { this.title = value; return this; }
    /** Part of the text around the matches, in one line. An ellipsis stands for omitted text. Empty if the resource has only a name. */
    public Builder snippet(List<MarkedText> value) { this.snippet = value; return this; }
    /** Cause of the match: the words of the query, or only a similar meaning. Values: {@code words}, {@code meaning}. */
    public Builder matchedBy(String value) { this.matchedBy = value; return this; }
    /** Time of the message or entry, of the creation of a session or file, or of the last change of other resources. */
    public Builder time(Instant value) { this.time = value; return this; }
    /** Session of a result of the type {@code session} or {@code message}. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Turn of a message. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** For a message, the {@code seq} of its event, or of the first event of its activity. For an entry, its {@code sequence}. Optional. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Author of a message. Values: {@code user}, {@code agent}. Optional. */
    public Builder role(String value) { this.role = value; return this; }
    /** Kind of work that the snippet of a message shows. Absent for prompts, guidance and answers. See {@link SearchActivity}. Optional. */
    public Builder activity(String value) { this.activity = value; return this; }
    /** Agent type: the name of an entry in the agent catalogue. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Project ID, assigned by the gateway. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** User who wrote the message, created the resource, or caused the entry. Optional. */
    public Builder userId(String value) { this.userId = value; return this; }

    public SearchHit build() { return new SearchHit(type, subject, title, snippet, matchedBy, time, sessionId, turnId, seq, role, activity, agentType, projectId, userId); }
  }
}
