using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata(
  "Search",
  #{ description: "Search in sessions, messages, files, skills, automations, settings and the journal." }
)
namespace Diminuendo;

/**
 * Words that all have to occur, regardless of case and accents. A word also matches as the prefix of a longer one from two characters
 * on, and any part of it from three. It matches other forms with the same stem, unless it is part of a path or of a name in code. Words in
 * double quotes match only as a whole and in this order. Other punctuation separates words; invisible characters are ignored.
 */
@minLength(1)
@maxLength(256)
scalar SearchQuery extends string;

/** Kind of a search result. */
enum SearchType {
  /** A session, by its name, or by the whole ID that its agent has for it, which is then the snippet. Requires `session:read`. */
  session,

  /** A prompt, guidance for a running turn, or the answer or an `activity` of a turn that has ended. Requires `session:read`. */
  message,

  /** An uploaded file, by its name and, if it is a text, its content. Requires `file:read`. */
  file,

  /** A skill, by its name and description. Requires `skill:read`. */
  skill,

  /** An automation, by its name and prompts. Requires `automation:read`. */
  automation,

  /** A setting of the tenant, by its key. Values are not searched. Requires `config:read`. */
  setting,

  /**
   * An entry of the journal, by its type, subject, originator and data. Entries that every turn has, and those about notifications, are
   * not searched. Requires `audit:read`, or `session:read` for entries about sessions.
   */
  entry,
}

/** Work in a session that is found as a message. */
enum SearchActivity {
  /**
   * Tool calls of a turn, by their titles, inputs, errors and output, within `searchOutputLength` and `searchProblemLength`. The content
   * of files and pages that tools read, search or edit is not searched.
   */
  tool_call,

  /** Files that a turn has changed or a user has saved, by their paths. */
  file_change,
}

/** A piece of a text. Joined, the pieces are plain text, which clients have to escape. */
model MarkedText {
  /** Characters of the piece. */
  text: string;

  /** Whether the piece matches a word of the query. */
  marked: boolean;
}

/** A search result. */
model SearchHit {
  type: SearchType;

  /** Path of the resource, as in the journal: for example `sessions/{sessionId}`, `files/{fileId}` or `settings/{key}`. */
  subject: string;

  /** Name of the resource. For a message, the name of its session; for an entry, its type. */
  title: MarkedText[];

  /** Part of the text around the matches, in one line. An ellipsis stands for omitted text. Empty if the resource has only a name. */
  snippet: MarkedText[];

  /** Cause of the match: the words of the query, or only a similar meaning. */
  matchedBy: "words" | "meaning";

  /** Time of the message or entry, of the creation of a session or file, or of the last change of other resources. */
  time: Instant;

  /** Session of a result of the type `session` or `message`. */
  sessionId?: SessionId;

  /** Turn of a message. */
  turnId?: TurnId;

  /** For a message, the `seq` of its event, or of the first event of its activity. For an entry, its `sequence`. */
  seq?: Seq;

  /** Author of a message. */
  role?: "user" | "agent";

  /** Kind of work that the snippet of a message shows. Absent for prompts, guidance and answers. */
  activity?: SearchActivity;

  agentType?: AgentType;
  projectId?: ProjectId;

  /** User who wrote the message, created the resource, or caused the entry. */
  userId?: UserId;
}

/** Number of results that have a value. */
model FacetCount {
  /** Value of the field. */
  value: string;

  /** Number of the results. */
  count: Count;
}

/** Numbers of the results by the values of their fields. Each list has the 20 most frequent values, the most frequent first. */
model SearchFacets {
  /** Kinds of the results. */
  type: FacetCount[];

  /** Agents of the sessions and automations. */
  agentType: FacetCount[];

  /** Projects of the sessions and automations. */
  projectId: FacetCount[];

  /** Users who wrote, created or caused the results. */
  userId: FacetCount[];

  /** Months in UTC, for example `2026-01`. */
  month: FacetCount[];
}

/** A page of search results, the best first. */
model SearchPage {
  ...Page<SearchHit>;

  /** Number of results on all pages, at most `searchMatches`. */
  total: Count;

  /** Whether there may be more matches than `total`. Only the newest are ranked and counted; use filters to reach the others. */
  truncated: boolean;

  facets: SearchFacets;

  /** False while the index lacks some data, for example because it is being built. Repeat the request to get more results. */
  complete: boolean;

  /** Similar query that was searched for, on the first page of a relaxed search. An ellipsis stands for each omitted word. */
  relaxedQuery?: string;
}

/** Completions of a query. */
model SearchSuggestions {
  /** Queries whose last word is completed, the most frequent first. Each of them has results. */
  items: SearchQuery[];

  /** False while the index lacks some data. */
  complete: boolean;
}

/** Filters of a search. */
model SearchFilter {
  /** Kind of the results. */
  @query type?: SearchType;

  /** Kind of work to which the results are limited. */
  @query activity?: SearchActivity;

  /** Session whose name and messages are searched. */
  @query sessionId?: SessionId;

  /** Agent of the sessions and automations. */
  @query agentType?: AgentType;

  /** Project of the sessions and automations. */
  @query projectId?: ProjectId;

  /** User who wrote the message, created the resource, or caused the entry. */
  @query userId?: UserId;

  /** Earliest time of a result. */
  @query from?: Instant;

  /** Time before which the results lie. */
  @query to?: Instant;
}

@route("/api/v1/search")
@tag("Search")
interface Search {
  /**
   * Searches everything in the tenant that the caller may read. Names rank before texts, whole words before parts of words, and new
   * results before old ones. A message that forks share is returned once. Of a text, the first `searchTextLength` characters are
   * searched. Later pages omit the results of earlier ones, and messages, sessions, files and entries that are newer than the first page.
   */
  @summary("Searches the tenant")
  @get
  @expensive
  @permission(Permission.sessionRead)
  find(
    @query q: SearchQuery,
    ...SearchFilter,
    ...PageRequest,

    /** Whether to add results with a similar meaning. Has no effect with quotes in the query, or without an embedding model. */
    @query meaning?: boolean = true,

    /**
     * Whether to search for a similar query if the words of `q` match nothing: without its numbers, with its typos corrected, or without
     * some of its words. Words in double quotes stay as they are. If they match only weakly, such as inside other words, those results stay
     * beside those of the similar query.
     */
    @query relax?: boolean = false,
  ): SearchPage | Problem;

  /** Completes the last word of a query, from two characters on, by the words of the newest results. */
  @summary("Completes a query")
  @get
  @route("/suggest")
  @permission(Permission.sessionRead)
  suggest(
    @query q: SearchQuery,
    ...SearchFilter,

    /** Maximum number of suggestions. */
    @query
    @minValue(1)
    @maxValue(20)
    limit?: safeint = 8,
  ): SearchSuggestions | Problem;
}
