using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** The ways in which the work of a session can leave its workspace. */
model DeliveryWays {
  /**
   * The possible ways, the most useful one first: `pull_request`, `push`, or a `DeliveryKind`. Empty if the session began without a
   * repository, works in place, or can no longer use its repository.
   */
  ways: ("pull_request" | "push" | "merge" | "branch" | "apply")[];

  /** Present if a pull request needs the user's own login: the URL to set as `ownLogin` of the repository once they have agreed. */
  ownLogin?: string;

  /** The ways in which the work can land, with the default first. Absent if there is none. All but `pull_request` need `testCommand`. */
  landingWays?: LandingWay[];

  /** The test command of the repository. Absent if it has none. */
  testCommand?: string;
}

@route("/api/v1/sessions/{sessionId}/delivery-ways")
@tag("Changes")
interface SessionDeliveryWays {
  /** Returns the ways to deliver the work of a session. Clients keep the user's choice in the preference `delivery.REPOSITORY_ID`. */
  @summary("Returns the ways to deliver the work")
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  read(@path sessionId: SessionId): DeliveryWays | Problem;
}

/** Rules for the ways to deliver. */
@requirements("rest")
enum DeliveryWayRules {
  /** A session that began without a repository has no way to deliver its work. */
  `REST-WAYS-1`,
}
