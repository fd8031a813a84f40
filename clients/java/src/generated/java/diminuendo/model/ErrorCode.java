// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Error codes of the gateway: on {@code /ws}, over REST, on {@code /acp}, and for turns that fail. On {@code /acp}, {@code error.code} is the number
 * and {@code error.data.code} the name. Several names may share a number.
 */
public final class ErrorCode {
  public static final String INVALID_JSON = "INVALID_JSON";
  public static final String INVALID_MESSAGE = "INVALID_MESSAGE";
  public static final String INVALID_REQUEST = "INVALID_REQUEST";
  public static final String METHOD_NOT_FOUND = "METHOD_NOT_FOUND";
  public static final String METHOD_NOT_ALLOWED = "METHOD_NOT_ALLOWED";
  public static final String REQUEST_CANCELLED = "REQUEST_CANCELLED";
  public static final String MESSAGE_TOO_LARGE = "MESSAGE_TOO_LARGE";
  public static final String UNAUTHENTICATED = "UNAUTHENTICATED";
  public static final String AUTH_FAILED = "AUTH_FAILED";
  public static final String AUTH_TIMEOUT = "AUTH_TIMEOUT";
  public static final String AUTH_RATE_LIMITED = "AUTH_RATE_LIMITED";
  public static final String FORBIDDEN = "FORBIDDEN";
  public static final String STEP_UP_REQUIRED = "STEP_UP_REQUIRED";
  public static final String RATE_LIMITED = "RATE_LIMITED";
  public static final String PROTOCOL_VERSION_MISMATCH = "PROTOCOL_VERSION_MISMATCH";
  public static final String SESSION_NOT_FOUND = "SESSION_NOT_FOUND";
  public static final String SESSION_ARCHIVED = "SESSION_ARCHIVED";
  public static final String INVALID_STATE = "INVALID_STATE";
  public static final String TURN_IN_PROGRESS = "TURN_IN_PROGRESS";
  public static final String NO_ACTIVE_TURN = "NO_ACTIVE_TURN";
  public static final String QUESTION_NOT_FOUND = "QUESTION_NOT_FOUND";
  public static final String FILE_NOT_FOUND = "FILE_NOT_FOUND";
  public static final String ITERATION_NOT_FOUND = "ITERATION_NOT_FOUND";
  public static final String PATH_OUTSIDE_WORKSPACE = "PATH_OUTSIDE_WORKSPACE";
  public static final String FILE_TOO_LARGE = "FILE_TOO_LARGE";
  public static final String RANGE_NOT_SATISFIABLE = "RANGE_NOT_SATISFIABLE";
  public static final String QUOTA_EXCEEDED = "QUOTA_EXCEEDED";
  public static final String UNSUPPORTED_MEDIA_TYPE = "UNSUPPORTED_MEDIA_TYPE";
  public static final String OBJECTS_UNAVAILABLE = "OBJECTS_UNAVAILABLE";
  public static final String QUEUE_FULL = "QUEUE_FULL";
  public static final String TURN_NOT_QUEUED = "TURN_NOT_QUEUED";
  public static final String TURN_STOPPED = "TURN_STOPPED";
  public static final String TURN_TIMED_OUT = "TURN_TIMED_OUT";
  public static final String OUTPUT_INVALID = "OUTPUT_INVALID";
  public static final String AGENT_NOT_FOUND = "AGENT_NOT_FOUND";
  public static final String AGENT_UNAVAILABLE = "AGENT_UNAVAILABLE";
  public static final String AGENT_FAILED = "AGENT_FAILED";
  public static final String UPSTREAM_TIMEOUT = "UPSTREAM_TIMEOUT";
  public static final String GATEWAY_RESTARTED = "GATEWAY_RESTARTED";
  public static final String INSUFFICIENT_CREDITS = "INSUFFICIENT_CREDITS";
  public static final String BUDGET_EXCEEDED = "BUDGET_EXCEEDED";
  public static final String ROOM_NOT_FOUND = "ROOM_NOT_FOUND";
  public static final String ROOM_EXISTS = "ROOM_EXISTS";
  public static final String ROOM_FULL = "ROOM_FULL";
  public static final String JOIN_DENIED = "JOIN_DENIED";
  public static final String EVENT_NOT_ALLOWED = "EVENT_NOT_ALLOWED";
  public static final String VALIDATION_FAILED = "VALIDATION_FAILED";
  public static final String MEMBER_NOT_FOUND = "MEMBER_NOT_FOUND";
  public static final String LAST_OWNER = "LAST_OWNER";
  public static final String TENANT_SUSPENDED = "TENANT_SUSPENDED";
  public static final String TENANT_ARCHIVED = "TENANT_ARCHIVED";
  public static final String NOT_FOUND = "NOT_FOUND";
  public static final String CONFLICT = "CONFLICT";
  public static final String VERSION_CONFLICT = "VERSION_CONFLICT";
  public static final String PRECONDITION_FAILED = "PRECONDITION_FAILED";
  public static final String INTEGRATION_NOT_CONNECTED = "INTEGRATION_NOT_CONNECTED";
  public static final String INTEGRATION_REFUSED = "INTEGRATION_REFUSED";
  public static final String INTEGRATION_UNAVAILABLE = "INTEGRATION_UNAVAILABLE";
  public static final String CONFIG_UNAVAILABLE = "CONFIG_UNAVAILABLE";
  public static final String COMPACTED = "COMPACTED";
  public static final String SLOW_CONSUMER = "SLOW_CONSUMER";
  public static final String SHUTTING_DOWN = "SHUTTING_DOWN";
  public static final String OWNER_UNAVAILABLE = "OWNER_UNAVAILABLE";
  public static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";
  public static final String INTERNAL = "INTERNAL";

  private ErrorCode() {}
}
