/** File of the spec to which `newEndpoint` can be appended. Many endpoints come after it. */
export const ENDPOINT_FILE = "spec/rest/projects.tsp";

/** Returns a resource with one endpoint, which has its own parameters and body. @param number distinguishes several of them */
export function newEndpoint(number: number): string {
  return `
/** Request body for copying a project. */
model NewProjectCopy${number} {
  /** Name of the copy. */
  @maxLength(${40 + number})
  @pattern("^[a-z]+$")
  name: string;
}

@route("/api/v1/project-copies-${number}")
@tag("Projects")
interface ProjectCopies${number} {
  /** Copies a project. */
  @post
  @route("/{projectId}")
  @publicAccess
  @raises(ErrorCode.NOT_FOUND)
  create(
    /** Project to copy. */
    @path projectId: ProjectId,

    /** Also copies the sessions. */
    @query deep${number}?: boolean,

    @body body: NewProjectCopy${number},
  ): Created<Project> | Problem;
}
`;
}
