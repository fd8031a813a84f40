/** Error codes for a certificate that no trusted authority has signed. */
export const UNKNOWN_AUTHORITY = /SELF_SIGNED|^UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)|CERT_SIGNATURE/;
