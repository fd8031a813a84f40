namespace Diminuendo;

/** Entry as in `SANDBOX_HOSTS`: `public`, a name, `*.example.com`, an address or a range, each with an optional `:port`. */
@minLength(1)
@maxLength(300)
scalar HostEntry extends string;

/** Hosts that programs can reach, as far as the operator permits them too. An empty list permits none. */
@maxItems(50)
model PermittedHosts is HostEntry[];

/** Limits that an automation or a review has set for a session. They cannot be changed, and forks inherit them. */
model SessionRestrictions {
  /** Present if the session's programs can fetch, but not push. */
  git?: "read";

  /** The only hosts that the session's programs can reach. Absent if they reach all that the operator permits. */
  hosts?: PermittedHosts;

  /**
   * Present if the session has other people's code. It then needs a sandbox, and gets no copied files, no access to the remote, no MCP
   * servers, and no stored credential except the key of its agent's model.
   */
  credentials?: "none";
}
