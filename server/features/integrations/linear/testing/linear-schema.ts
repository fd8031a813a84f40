import { buildSchema, type GraphQLSchema } from "graphql";

const PAGES = ["Issue", "Comment", "Label", "Change", "State"].map(
  (name) => `type ${name}Page { nodes: [${name}!]!, pageInfo: PageInfo! }`,
);

/** The fields of Linear's API that the gateway uses. Look a field up in Linear's schema before adding it. */
export const LINEAR_SCHEMA: GraphQLSchema = buildSchema(`
  type Query {
    viewer: User!
    user(id: String!): User!
    issue(id: String!): Issue!
    comment(id: String): Comment!
    issues(filter: IssueFilter, first: Int, after: String): IssuePage!
    comments(filter: CommentFilter, first: Int, after: String): CommentPage!
  }
  type Mutation {
    commentCreate(input: CommentCreateInput!): Result!
    commentUpdate(id: String!, input: CommentUpdateInput!): Result!
    attachmentCreate(input: AttachmentCreateInput!): Result!
    issueUpdate(id: String!, input: IssueUpdateInput!): Result!
  }

  type Issue {
    id: ID!, identifier: String!, title: String!, description: String, url: String!, completedAt: String, canceledAt: String
    state: State!, team: Team!, creator: User, assignee: User
    labels(first: Int): LabelPage!, comments(first: Int): CommentPage!, history(first: Int): ChangePage!
  }
  type Change {
    id: ID!, createdAt: String!, actorId: String, fromAssigneeId: String, toAssigneeId: String
    addedLabelIds: [String!], removedLabelIds: [String!]
  }
  type Comment { id: ID!, body: String!, createdAt: String!, user: User, issue: Issue }
  type User { id: ID!, name: String!, email: String!, active: Boolean!, app: Boolean!, organization: Organization! }
  type Organization { id: ID!, name: String! }
  type Label { id: ID!, name: String! }
  type State { id: ID!, name: String!, type: String! }
  enum TeamVisibility { public, restricted, private }
  type Team { private: Boolean!, visibility: TeamVisibility!, states(first: Int): StatePage! }
  type Result { success: Boolean! }
  type PageInfo { hasNextPage: Boolean!, endCursor: String }
  ${PAGES.join("\n")}

  input CommentCreateInput { id: String, issueId: String, body: String }
  input CommentUpdateInput { body: String }
  input AttachmentCreateInput { issueId: String!, url: String!, title: String!, subtitle: String }
  input IssueUpdateInput { stateId: String }
  input IssueFilter { updatedAt: TimeFilter, assignee: UserFilter, labels: LabelsFilter, or: [IssueFilter!] }
  input CommentFilter { createdAt: TimeFilter, issue: IssueFilter }
  input UserFilter { isMe: FlagFilter }
  input LabelsFilter { some: LabelFilter }
  input LabelFilter { name: TextFilter }
  input TimeFilter { gt: String }
  input FlagFilter { eq: Boolean }
  input TextFilter { eqIgnoreCase: String }
`);
