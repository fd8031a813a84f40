using Protocol;

namespace Diminuendo;

/** Tokens of identity providers. */
@requirements("gateway")
enum IdentityRules {
  /** A token without `exp` is rejected with `AUTH_FAILED`, like an expired one. */
  `WS-IDENTITY-1`,

  /** The `sub` of a token may have 255 characters, as OpenID Connect allows. It becomes the `userId` without changes. */
  `WS-IDENTITY-2`,
}
