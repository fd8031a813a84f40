using Protocol;

namespace Concordance;

/**
 * Path in the tree of entries: segments joined by `/`, at most 512 bytes. A segment consists of letters, digits and
 * `: . _ @ | -`; other bytes are written as `%` and two hexadecimal digits. Empty segments, `.` and `..` are invalid.
 * Namespaces are compared literally: `%2f` and `%2F` are different.
 *
 * A namespace covers itself and all namespaces below it, by whole segments: `tenant:acme` covers `tenant:acme/settings` but not
 * `tenant:acme2`.
 */
@maxLength(512)
@maxBytes(512)
@pattern(
  "^(?!\\.{0,2}(?:/|$))[A-Za-z0-9:._@|-]*(?:%[0-9A-Fa-f]{2}[A-Za-z0-9:._@|-]*)*(?:/(?!\\.{0,2}(?:/|$))[A-Za-z0-9:._@|-]*(?:%[0-9A-Fa-f]{2}[A-Za-z0-9:._@|-]*)*)*$",
  "must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"
)
scalar Namespace extends string;

// Surrogate pairs are spelled out, so that the pattern matches the same strings by UTF-16 code units and by code points.
/**
 * Key of an entry within its namespace: 1 to 512 bytes of UTF-8 without control characters or unpaired surrogates. It may
 * contain `/`. `.` and `..` are invalid, because URL libraries remove them.
 */
@minLength(1)
@maxLength(512)
@maxBytes(512)
@pattern(
  "^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$",
  "must not be '.' or '..', or contain control characters or unpaired surrogates"
)
scalar Key extends string;

/** Prefix of a key. Empty for all keys. At most 512 bytes. */
@maxLength(512)
@maxBytes(512)
@pattern(
  "^[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$",
  "must not contain control characters or unpaired surrogates"
)
scalar KeyPrefix extends string;

/** Author of a change, as recorded in the entry: at most 256 characters, without control characters. */
@minLength(1)
@maxLength(256)
@maxBytes(1024)
@pattern(
  "^[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$",
  "must not contain control characters or unpaired surrogates"
)
scalar Actor extends string;

/**
 * Number of writes to a key, including deletion and expiry. As `cas`: the version that the entry must have; 0 means that the
 * entry must not exist.
 */
@minValue(0)
@maxValue(9007199254740991)
scalar Version extends safeint;

/**
 * Revision of the store. Increases with every batch of changes; all changes of a batch have the same revision. A revision belongs to one
 * cluster. If it is used after a backup was restored, the call fails with `COMPACTED`.
 */
@minValue(0)
@maxValue(9007199254740991)
scalar Revision extends safeint;

/** Unix time in milliseconds. */
@minValue(1)
@maxValue(9007199254740991)
scalar UnixMillis extends safeint;

/** Entity tags as in `"3"` or `W/"3"`, separated by commas, or `*` (RFC 9110, section 13.1). */
@pattern(
  "^(?:[ \\t]*\\*[ \\t]*|[ \\t,]*(?:(?:W/)?\"[!#-~\\u0080-\\u00ff]*\"(?:[ \\t]*,[ \\t,]*(?:W/)?\"[!#-~\\u0080-\\u00ff]*\")*[ \\t,]*)?)$",
  "must be * or entity tags in quotes, separated by commas"
)
scalar EntityTags extends string;

/** Duration in milliseconds. */
@minValue(1)
@maxValue(9007199254740991)
scalar Duration extends safeint;

/** Non-negative integer. */
@minValue(0)
@maxValue(9007199254740991)
scalar Count extends safeint;

/** Opaque pagination cursor. Pass it back unchanged, with the same namespace and prefix. */
@maxLength(2048)
@pattern("^[A-Za-z0-9_-]+$", "must be a cursor returned with a page")
scalar Cursor extends string;

/** ID of a node. It belongs to the node's data folder; a node with a new data folder needs a new ID. */
@pattern(
  "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$",
  "must be 1 to 64 letters, digits and '._-', and start with a letter or digit"
)
scalar NodeId extends string;

/** ID of a cluster. Chosen at random when a cluster is created or restored from a backup. */
@pattern(
  "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$",
  "must be 1 to 64 letters, digits and '._-', and start with a letter or digit"
)
scalar ClusterId extends string;

/** Address at which other nodes reach a node: `host:port`, with an IPv6 address in brackets. */
@maxLength(261)
@maxBytes(261)
@pattern("^(?:[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+\\]):[0-9]{1,5}$", "must be host:port")
scalar Address extends string;

/** Base64 (RFC 4648, section 4) with padding. */
@pattern(
  "^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$",
  "must be base64"
)
scalar Base64 extends string;

/** Consistency of a read. */
enum Consistency {
  /**
   * Reads the state of the node that receives the request, which may be slightly out of date. A node that has not applied its log
   * since it started, or is still joining, needs a leader first, and fails with `NO_LEADER` without one.
   */
  local,

  /** The result reflects every write that was acknowledged before the read started. */
  linearizable,
}
