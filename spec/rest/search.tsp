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

/**
 * A page of search results, the best first.
 *
 * A single gateway stops a search after 3 seconds, and reports `truncated`. A prompt is also found by the names and the text of its
 * imported attachments. A part of a word is looked for in the 24 most frequent words that contain it. Chinese, Japanese, Korean, Thai, Lao,
 * Khmer, Burmese and Tibetan need no spaces.
 *
 * Other forms of a word are up to 12 words with the same stem in Arabic, Dutch, English, French, German, Italian, Portuguese, Russian,
 * Spanish, Swedish or Turkish. The language of a text is not detected, so an unrelated word can match. Irregular forms, such as "ran" for
 * "run", do not match.
 *
 * A query that is only a path may be absolute, or end with a position such as `:12:3`. It then also finds up to 100 of the newest changes
 * of the relative path.
 *
 * With `relax`, the gateway uses the first of these changes that has results. `diminuendo search` does not relax a query with a pipe or
 * `--json`.
 *
 * - It leaves out lines and columns, and then all numbers.
 * - It corrects one typo in each of up to six words, using only texts that the caller may read.
 * - It leaves out words that occur nowhere, or else one word of a query that has up to six. More than half of the words without digits
 *   stay.
 *
 * A query that matches only by accident is relaxed if the corrected words occur in their order. A relaxed query is stored with its cursor,
 * so that all pages belong together.
 *
 * The newest 200,000 texts of a tenant can be found by their meaning. A text that the embedding model rejects is shortened, and if that
 * fails too, it is found only by its words. While the model is down, the gateway retries every 30 seconds and skips no text. Another
 * `EMBEDDING_MODEL` replaces the vectors in the background. The gateway knows the prefixes of E5, Nomic, EmbeddingGemma, Arctic, mxbai and
 * English BGE models.
 *
 * The index is created by the first search, or when the tenant has 500 sessions or 2,000 entries in its journal. While less than 128 MiB of
 * the disk is free, no messages and files are added to it, and `complete` is false.
 *
 * In a cluster, one gateway at a time writes the index of a tenant. If it is killed, another continues within about two minutes. New
 * gateways, forks and rebuilds embed nothing again. After a migration or an import, texts are embedded once more, and the gateway that
 * indexes them keeps copies of their sessions in `DATA_DIR` for an hour. The vectors of a former model are deleted an hour after their last
 * use. An index in PostgreSQL has the same row security as a tenant's other data. It is larger than one in SQLite, and takes more CPU time.
 */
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
  @query from?: Rfc3339Time;

  /** Time before which the results lie. */
  @query to?: Rfc3339Time;
}

@route("/api/v1/search")
@tag("Search")
interface Search {
  /**
   * Searches everything in the tenant that the caller may read. Names rank before texts, whole words before parts of words, and new
   * results before old ones. A message that forks share is returned once. Of a file, the first `searchTextLength` characters are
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
