// Generated from spec/gateway/client-messages.tsp by `npm run generate`. Do not edit.

/** Messages that take an `idempotencyKey`, with which they can be sent again. */
export const KEYED_MESSAGES: readonly string[] = ["create_session","rename_session","archive_session","unarchive_session","delete_session","stop_turn","steer","answer_question","restore_file","rewind_session","start_conversation","manage_members","change_queued_turn","withdraw_turn","set_mode","set_option"];
