/**
 * Returns the link of an invitation. The token stands behind a `#`, which browsers do not send, so that it gets into no log.
 *
 * @param invitationId ID by which people accept it who sign in at another identity provider; null if it is only for accounts at the gateway
 */
export function joinLink(gatewayUrl: string, token: string, invitationId: string | null = null): string {
  return `${gatewayUrl}/join${invitationId === null ? "" : `?invitation=${invitationId}`}#${token}`;
}
