using Protocol;

namespace Diminuendo;

/** Versions of files. */
@requirements("gateway")
enum FileVersionRules {
  /** Files in folders that a `.gitignore` file of the workspace excludes get no versions from turns, and no `file_changed`. */
  `WS-VERSIONS-1`,
}

/** The bytes of workspace files. */
@requirements("rest")
enum WorkspaceFileRules {
  /** A workspace file is downloaded byte for byte, as an attachment with `nosniff`. */
  `REST-WORKSPACE-1`,

  /**
   * A save replaces a workspace file only if `If-Match` names its current content or is `*`. A save that changes the file adds a version,
   * and everyone in the session receives `file_saved`.
   */
  `REST-WORKSPACE-2`,
}
