namespace Diminuendo;

/** UUID in its text form with hyphens. */
@format("uuid")
@pattern("^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$")
scalar Uuid extends string;

/** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
scalar SessionId extends Uuid;

/** Turn ID, assigned by the gateway. */
scalar TurnId extends Uuid;

/** Project ID, assigned by the gateway. */
scalar ProjectId extends Uuid;

/** ID of an uploaded file, assigned by the gateway. */
scalar FileId extends Uuid;

/** ID of a skill, assigned by the gateway. */
scalar SkillId extends Uuid;

/** User ID: the claim `sub` of the access token. A REST request that names a member can have their email address in its place. */
@minLength(1)
@maxLength(255)
scalar UserId extends string;

/**
 * Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with `AUTH_FAILED`.
 */
@pattern("^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$")
scalar TenantId extends string;

/** Correlation ID chosen by the client. */
@minLength(1)
@maxLength(64)
scalar Ref extends string;

/** Unix time in milliseconds. */
@minValue(0)
scalar UnixMillis extends safeint;

/** ISO 8601 timestamp in UTC with milliseconds, for example `2026-01-31T12:00:00.000Z`. */
@format("date-time")
@pattern("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$")
scalar Instant extends string;

/**
 * Time in any form of RFC 3339, for example `2026-01-31T12:00:00Z` or `2026-01-31T13:00:00.123456+01:00`. Digits beyond milliseconds are
 * dropped.
 */
@format("date-time")
@pattern("^\\d{4}-\\d{2}-\\d{2}[Tt ]\\d{2}:\\d{2}:\\d{2}(\\.\\d+)?([Zz]|[+ -]\\d{2}:\\d{2})$")
scalar Rfc3339Time extends string;

/** Time of a day, for example `22:00`. */
@pattern("^([01]\\d|2[0-3]):[0-5]\\d$")
scalar TimeOfDay extends string;

/** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
@minValue(1)
scalar Seq extends safeint;

/** Non-negative integer. */
@minValue(0)
scalar Count extends safeint;

/**
 * Identifies an incarnation of a session's log. Restoring a log from a backup or forking it creates a new epoch, and so does a crash of
 * the machine that may have lost events.
 *
 * By default, a power cut loses no event. With `DATA_SYNC=interval`, clients may have seen events whose numbers are then assigned again.
 * Every session and room that was opened since the gateway's last start then gets a new epoch. A mere `kill -9` does not cause that.
 *
 * - A client that resumes with the old epoch gets `resume: "reset"` and all events.
 * - A client that joins or streams with only `afterSeq` or `Last-Event-ID` gets the same whenever that number is beyond the last event that
 *   survived, also on later reconnects. So always send `epoch`.
 * - A request for a page of JSON gets the events after `afterSeq`. Compare the `epoch` of the page.
 * - A reader of the journal whose entry was lost gets `COMPACTED`.
 */
@minLength(1)
@maxLength(64)
scalar Epoch extends string;

/** Agent type: the name of an entry in the agent catalogue. */
@minLength(1)
@maxLength(64)
@pattern("^[a-z0-9][a-z0-9._-]*$")
scalar AgentType extends string;

/** Display name of a session. */
@minLength(1)
@maxLength(200)
scalar SessionName extends string;

/** Text that a user sends to an agent. */
@minLength(1)
@maxLength(100000)
scalar Prompt extends string;

/** ID of a question or permission request from an agent. Unique within the session. */
@minLength(1)
@maxLength(128)
scalar RequestId extends string;

/** ID of an answer that can be chosen. Unique within the question or permission request. */
@minLength(1)
@maxLength(128)
scalar OptionId extends string;

/** Turn ID chosen by the client, to make a retry safe. A session runs at most one turn for each value. */
@minLength(1)
@maxLength(64)
scalar ClientTurnId extends string;

/** Tool call ID. Unique within the turn. */
@minLength(1)
@maxLength(256)
scalar ToolCallId extends string;

/** SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits. */
@pattern("^[0-9a-f]{64}$")
scalar ContentHash extends string;

/** Opaque pagination cursor. Pass it back unchanged. */
@minLength(1)
@maxLength(512)
scalar Cursor extends string;

// The groups of four are spelled out: with a counted group, matching takes three times as long and overflows the stack at a few MB.
/** Base64 (RFC 4648, section 4) with padding. Empty if there are no bytes. */
@pattern("^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$")
scalar Base64 extends string;

/** Amount of money or credits as a decimal number. Sent as a string to avoid rounding errors. */
@pattern("^-?\\d{1,18}(\\.\\d{1,18})?$")
scalar Decimal extends string;
