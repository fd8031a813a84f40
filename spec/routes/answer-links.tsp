using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@tagMetadata(
  "Answer links",
  #{ description: "Links in notifications, by which a person answers an agent without signing in. A link works for 24 hours." }
)
namespace Diminuendo;

/** Address of an answer link. */
model AnswerLink {
  /** Signed token that names the person and the request. */
  @secret @path token: string;
}

/** An answer in the form of an answer link. */
model AnswerForm {
  /** Value of one of the page's buttons. */
  choice?: string;

  /** Answer in the person's own words, if the question takes one. */
  text?: string;
}

/** A page that shows the state of the request, or the reason for the failure. */
model AnswerLinkPage<Status extends int32> {
  @statusCode _: Status;
  @header contentType: "text/html";

  @body body: string;
}

@route("/answer/{token}")
@tag("Answer links")
@useAuth(NoAuth)
@customRoutes
interface AnswerLinks {
  /**
   * Shows an agent's request. It changes nothing, because email scanners open links. The status is 404 if the link has expired, or if its
   * person may no longer read the session.
   */
  @get
  show(
    ...AnswerLink,

    /** Answer that the page offers for confirmation. */
    @query choice?: string,
  ): AnswerLinkPage<200 | 404>;

  /**
   * Answers the request of an agent. The status is 400 for an answer that the link does not offer, 403 if the person may not answer, and 404
   * also if nothing is left to answer.
   */
  @post
  answer(
    ...AnswerLink,
    @header contentType: "application/x-www-form-urlencoded",
    @body body: AnswerForm,
  ): AnswerLinkPage<200 | 400 | 403 | 404>;
}
