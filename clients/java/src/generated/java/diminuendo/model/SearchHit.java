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
    String userId) {}
