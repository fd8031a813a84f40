using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Users", #{ description: "Names of the people whose IDs appear in sessions and other resources." })
namespace Diminuendo;

/** The name under which a user is shown. */
model UserName {
  userId: UserId;

  /**
   * Name of the user's account at the gateway, up to 200 characters, or else their email address. Callers without `member:read` get only the part of another
   * user's address before the `@`. Absent if neither is known, or if the user has never been a member of the tenant.
   */
  @minLength(1)
  name?: string;
}

@route("/api/v1/users")
@tag("Users")
interface Users {
  /** Returns the name of a current or former member of the tenant. An API key acts under the ID of the member who created it. */
  @summary("Returns a member's name")
  @get
  @route("/name")
  @permission(Permission.sessionRead)
  readName(
    /** The user to name. */
    @query userId: UserId,
  ): {
    @body body: UserName;
  } | Problem;
}

/** Names of users. */
@requirements("rest")
enum UserNameRules {
  /** A viewer can ask for the name of a user. A user who has never been a member of the tenant has none. */
  `REST-USER-NAME-1`,
}
