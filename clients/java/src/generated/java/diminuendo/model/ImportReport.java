// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of an import.
 * @param counts Numbers of items, for each kind of which there are any.
 * @param bytes Size of the content before compression, in bytes.
 * @param contentHash Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
 * Absent for conversations of other products. Optional.
 * @param errors Number of problems with the severity {@code error}.
 * @param warnings Number of problems with the severity {@code warning}.
 * @param format Origin of an imported file. New versions of the gateway add formats. See {@link ImportFormat}.
 * @param sessionIds The first 100 sessions that were imported. Empty in a dry run.
 * @param suggestedInvitations Members of the exported tenant who are not members here. The import invites nobody.
 * @param missingCredentials Credentials of the exported tenant that are missing here. An archive never contains their values.
 * @param omitted Parts of other products' conversations that have no counterpart in a session.
 */
public record ImportReport(
    List<TransferCount> counts,
    long bytes,
    String contentHash,
    long errors,
    long warnings,
    String format,
    List<String> sessionIds,
    List<ArchivedMember> suggestedInvitations,
    List<String> missingCredentials,
    List<OmittedParts> omitted) {}
