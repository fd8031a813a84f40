// Generated from spec/rest/mcp.tsp by `npm run generate`. Do not edit.

/** A tool of the MCP endpoint. */
export interface McpTool {
  /** The endpoint that it calls. */
  readonly operation: string;
  /** Its entry in `tools/list`. */
  readonly definition: {
    name: string;
    description: string;
    inputSchema: { type: "object"; properties: Record<string, object>; required: string[]; additionalProperties: false };
    annotations: Record<"readOnlyHint" | "destructiveHint" | "idempotentHint" | "openWorldHint", boolean>;
  };
}

/** All tools. */
export const MCP_TOOLS: readonly McpTool[] = [
  {
    "operation": "Sessions.list",
    "definition": {
      "name": "list_sessions",
      "description": "Lists the tenant's sessions, most recently updated first. Archived sessions are omitted by default.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "limit": {
            "description": "Maximum number of items to return. A page can contain fewer, even if more pages follow.",
            "type": "integer",
            "minimum": 1,
            "maximum": 200,
            "default": 50
          },
          "cursor": {
            "description": "The `nextCursor` of the previous page. Omit it to get the first page.",
            "type": "string",
            "minLength": 1,
            "maxLength": 512
          },
          "includeArchived": {
            "description": "If true, archived sessions are included.",
            "type": "boolean",
            "default": false
          },
          "projectId": {
            "description": "Return only sessions of this project.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "query": {
            "description": "Return only sessions whose name contains each word of this text. Case and accents do not matter.",
            "type": "string",
            "maxLength": 200
          },
          "idPrefix": {
            "description": "Return only sessions whose ID begins with this text, in any case.",
            "type": "string",
            "minLength": 1,
            "maxLength": 36
          },
          "range": {
            "description": "A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`.",
            "type": "object",
            "properties": {
              "field": {
                "description": "JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text.",
                "type": "string",
                "maxLength": 512,
                "pattern": "^(/[\\s\\S]*)?$"
              },
              "offset": {
                "description": "Start, in UTF-16 code units. By default 0.",
                "type": "integer",
                "minimum": 0
              },
              "length": {
                "description": "Maximum length, in UTF-16 code units. By default as much as fits.",
                "type": "integer",
                "minimum": 1
              },
              "hash": {
                "description": "Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`.",
                "type": "string",
                "maxLength": 64
              }
            },
            "required": [
              "field"
            ],
            "additionalProperties": false
          }
        },
        "required": [],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": true,
        "destructiveHint": false,
        "idempotentHint": true,
        "openWorldHint": false
      }
    }
  },
  {
    "operation": "Sessions.create",
    "definition": {
      "name": "create_session",
      "description": "Creates a session. Its agent starts with the first turn, unless the session was prepared. Fails with `AGENT_NOT_FOUND` if the agent type is unknown.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "agentType": {
            "description": "Agent type to run, as listed by `list_agents`. Required unless the project has a default.",
            "type": "string",
            "minLength": 1,
            "maxLength": 64,
            "pattern": "^[a-z0-9][a-z0-9._-]*$"
          },
          "name": {
            "description": "Display name of the session. A session without one is named after the first line of its first prompt.",
            "type": "string",
            "minLength": 1,
            "maxLength": 200,
            "default": "New session"
          },
          "visibility": {
            "description": "Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`.",
            "type": "string",
            "enum": [
              "tenant",
              "private"
            ]
          },
          "projectId": {
            "description": "Project that the session belongs to.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "repository": {
            "description": "Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none.",
            "anyOf": [
              {
                "description": "A repository at GitHub, as a short form of a `SourceReference`.\n\nThe gateway looks it up through the tenant's GitHub integration, and registers it unless it is registered. That needs no\n`integration:manage`. The new repository is named `owner/name`, has no credential and no commands, and is not trusted. The request fails\nwith `INTEGRATION_NOT_CONNECTED` if GitHub is not connected, with `NOT_FOUND` if the repository or `ref` does not exist, and with\n`CONFLICT` if the tenant cannot register more `repositories`.\n\nIf the owner has renamed a registered repository, naming it by its former name updates its location.\n\nA project or an import can name a repository before GitHub is connected. Its location then has the server `github.invalid`, until it is\nused with a connection.",
                "type": "object",
                "properties": {
                  "owner": {
                    "description": "Owner of a repository at GitHub: a user or an organization.",
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 100,
                    "pattern": "^[A-Za-z0-9][A-Za-z0-9_-]*$"
                  },
                  "name": {
                    "description": "Name of a repository at GitHub.",
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 100,
                    "pattern": "^(?!\\.\\.?$)[A-Za-z0-9._-]+$"
                  },
                  "ref": {
                    "description": "Branch or tag to check out. By default the repository's default branch.",
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 250,
                    "pattern": "^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$"
                  }
                },
                "required": [
                  "owner",
                  "name"
                ]
              },
              {
                "type": "null"
              }
            ]
          },
          "source": {
            "description": "Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project.",
            "type": "object",
            "properties": {
              "repositoryId": {
                "description": "ID of a registered repository, assigned by the gateway.",
                "type": "string",
                "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
                "format": "uuid"
              },
              "ref": {
                "description": "Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development\nmode, also a branch of a folder's remote, such as `origin/login`. With `pullRequest`, it names the base of that pull request.",
                "type": "string",
                "minLength": 1,
                "maxLength": 250,
                "pattern": "^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$"
              },
              "pullRequest": {
                "description": "Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to\nits remote `upstream` if it has one. Fails with `NOT_FOUND` if it does not exist, and with `INVALID_MESSAGE` for another repository.",
                "anyOf": [
                  {
                    "description": "Number of a pull request within its repository.",
                    "type": "integer",
                    "minimum": 1,
                    "maximum": 2147483647
                  },
                  {
                    "description": "URL of the page of a pull request.",
                    "type": "string",
                    "maxLength": 2000,
                    "pattern": "^https?://\\S+$"
                  }
                ]
              },
              "includeUncommitted": {
                "description": "If true, the session also gets the uncommitted files of a folder, as they are now. Fails with `INVALID_MESSAGE` for other kinds, with\n`pullRequest`, and if `ref` is not the branch that is checked out.\n\nIt does not get those within submodules or nested repositories, unreadable files, or untracked files above 100 MiB.",
                "type": "boolean",
                "default": false
              },
              "preferUpstream": {
                "description": "If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder\nis not changed. It has no effect outside of development mode, nor with `includeUncommitted` or `pullRequest`.\n\nMerging the work into the folder then also brings the commits of the upstream. Submodules still come from the folder, so one stays\nempty if the folder lacks its new commit.",
                "type": "boolean"
              }
            },
            "required": [
              "repositoryId"
            ]
          },
          "branchHint": {
            "description": "Words for the name of the session's branch in place of `name`, such as the first ones of its task.",
            "type": "string",
            "minLength": 1,
            "maxLength": 200
          },
          "settings": {
            "description": "Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the\nagent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.",
            "type": "object",
            "properties": {
              "modeId": {
                "description": "ID of the mode.",
                "type": "string",
                "minLength": 1,
                "maxLength": 256
              },
              "options": {
                "description": "Values of options by option ID, for example `model`.",
                "type": "object",
                "additionalProperties": {
                  "anyOf": [
                    {
                      "description": "Text value of an agent's option.",
                      "type": "string",
                      "maxLength": 4096
                    },
                    {
                      "type": "boolean"
                    }
                  ]
                }
              }
            },
            "required": []
          },
          "metadata": {
            "description": "Custom data of the client. The gateway only stores it.",
            "type": "object",
            "additionalProperties": true
          },
          "instructions": {
            "description": "Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.\n\nMembers who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a\nsystem message, and ACP agents with their first prompt. The demo agents ignore them.",
            "type": "string",
            "minLength": 1,
            "maxLength": 20000
          },
          "mcpServers": {
            "description": "MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with\n`INVALID_MESSAGE` if the agent cannot use one of them.",
            "type": "object",
            "additionalProperties": {
              "description": "Configuration of a server of the Model Context Protocol. It has either `command` or `url`. A request with other fields here fails with\n`INVALID_MESSAGE`.",
              "type": "object",
              "properties": {
                "command": {
                  "description": "Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`.",
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 4096
                },
                "args": {
                  "description": "Command-line arguments. Only with `command`.",
                  "type": "array",
                  "items": {
                    "description": "An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned.",
                    "type": "string",
                    "maxLength": 16384,
                    "format": "password"
                  },
                  "maxItems": 200
                },
                "env": {
                  "description": "Environment variables of the program, by name. Only with `command`.",
                  "type": "object",
                  "additionalProperties": {
                    "description": "An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned.",
                    "type": "string",
                    "maxLength": 16384,
                    "format": "password"
                  }
                },
                "url": {
                  "description": "HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`.",
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 4096,
                  "format": "password"
                },
                "headers": {
                  "description": "HTTP headers of each request, by name. Only with `url`.",
                  "type": "object",
                  "additionalProperties": {
                    "description": "An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned.",
                    "type": "string",
                    "maxLength": 16384,
                    "format": "password"
                  }
                },
                "type": {
                  "description": "Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`.",
                  "type": "string",
                  "enum": [
                    "stdio",
                    "http",
                    "sse"
                  ]
                }
              },
              "required": []
            }
          },
          "mcpServerNames": {
            "description": "Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails\nwith `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.",
            "type": "array",
            "items": {
              "description": "Name of an MCP server. Agents use it as the prefix of the server's tools.",
              "type": "string",
              "minLength": 1,
              "maxLength": 64,
              "pattern": "^[A-Za-z0-9][A-Za-z0-9_-]*$"
            },
            "maxItems": 20
          },
          "prepareSetup": {
            "description": "If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if\nthe session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field.",
            "type": "boolean"
          }
        },
        "required": [],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": false,
        "destructiveHint": false,
        "idempotentHint": false,
        "openWorldHint": true
      }
    }
  },
  {
    "operation": "Sessions.read",
    "definition": {
      "name": "get_session",
      "description": "Returns a session.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "sessionId": {
            "description": "Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "range": {
            "description": "A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`.",
            "type": "object",
            "properties": {
              "field": {
                "description": "JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text.",
                "type": "string",
                "maxLength": 512,
                "pattern": "^(/[\\s\\S]*)?$"
              },
              "offset": {
                "description": "Start, in UTF-16 code units. By default 0.",
                "type": "integer",
                "minimum": 0
              },
              "length": {
                "description": "Maximum length, in UTF-16 code units. By default as much as fits.",
                "type": "integer",
                "minimum": 1
              },
              "hash": {
                "description": "Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`.",
                "type": "string",
                "maxLength": 64
              }
            },
            "required": [
              "field"
            ],
            "additionalProperties": false
          }
        },
        "required": [
          "sessionId"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": true,
        "destructiveHint": false,
        "idempotentHint": true,
        "openWorldHint": false
      }
    }
  },
  {
    "operation": "Sessions.messages",
    "definition": {
      "name": "list_messages",
      "description": "Lists the messages of a session's conversation. Pages go from newest to oldest; messages within a page are in chronological\norder.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "sessionId": {
            "description": "Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "limit": {
            "description": "Maximum number of items to return. A page can contain fewer, even if more pages follow.",
            "type": "integer",
            "minimum": 1,
            "maximum": 200,
            "default": 50
          },
          "cursor": {
            "description": "The `nextCursor` of the previous page. Omit it to get the first page.",
            "type": "string",
            "minLength": 1,
            "maxLength": 512
          },
          "range": {
            "description": "A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`.",
            "type": "object",
            "properties": {
              "field": {
                "description": "JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text.",
                "type": "string",
                "maxLength": 512,
                "pattern": "^(/[\\s\\S]*)?$"
              },
              "offset": {
                "description": "Start, in UTF-16 code units. By default 0.",
                "type": "integer",
                "minimum": 0
              },
              "length": {
                "description": "Maximum length, in UTF-16 code units. By default as much as fits.",
                "type": "integer",
                "minimum": 1
              },
              "hash": {
                "description": "Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`.",
                "type": "string",
                "maxLength": 64
              }
            },
            "required": [
              "field"
            ],
            "additionalProperties": false
          }
        },
        "required": [
          "sessionId"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": true,
        "destructiveHint": false,
        "idempotentHint": true,
        "openWorldHint": false
      }
    }
  },
  {
    "operation": "Sessions.runTurn",
    "definition": {
      "name": "start_turn",
      "description": "Runs a turn. The response is sent as soon as the turn is accepted; `list_events` returns its\nevents.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "sessionId": {
            "description": "Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "text": {
            "description": "Text of the prompt.",
            "type": "string",
            "minLength": 1,
            "maxLength": 100000
          },
          "writtenBy": {
            "description": "Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such.",
            "type": "string",
            "const": "gateway"
          },
          "clientTurnId": {
            "description": "Turn ID chosen by the client. A turn that is sent again with the same ID is not run again.",
            "type": "string",
            "minLength": 1,
            "maxLength": 64
          },
          "whenBusy": {
            "description": "Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and\nrun this one next.",
            "type": "string",
            "enum": [
              "reject",
              "queue",
              "interrupt"
            ],
            "default": "reject"
          },
          "whenLimited": {
            "description": "Behaviour at a usage limit of the agent.\n- `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.\n- `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.",
            "type": "string",
            "enum": [
              "wait",
              "fail"
            ]
          },
          "attachments": {
            "description": "Files sent with the text.",
            "type": "array",
            "items": {
              "description": "A file sent with a prompt.\n\nIt becomes a file in the workspace's folder `attachments`. In its name, `_` replaces special characters. The name is shortened to 100\ncharacters and 240 bytes, and gets a number if it is taken. If the agent accepts them, the prompt also contains PNG, JPEG, GIF and WebP\nimages, audio, and texts of up to 256 KiB. For other files, an agent program receives the path.",
              "anyOf": [
                {
                  "description": "A file sent with a prompt, including its content.",
                  "type": "object",
                  "properties": {
                    "name": {
                      "description": "File name.",
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 255
                    },
                    "mimeType": {
                      "description": "Media type, for example `image/png`.",
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 127
                    },
                    "data": {
                      "description": "Content of the file, in base64.",
                      "type": "string",
                      "pattern": "^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$"
                    }
                  },
                  "required": [
                    "name",
                    "mimeType",
                    "data"
                  ]
                },
                {
                  "description": "A previously uploaded file sent with a prompt. The turn fails with `FILE_NOT_FOUND` if the file does not exist. The session keeps its\nown copy, so the uploaded file can be deleted afterwards.",
                  "type": "object",
                  "properties": {
                    "name": {
                      "description": "File name. By default that of the uploaded file.",
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 255
                    },
                    "mimeType": {
                      "description": "Media type, for example `image/png`. By default that of the uploaded file.",
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 127
                    },
                    "fileId": {
                      "description": "ID of the uploaded file.",
                      "type": "string",
                      "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
                      "format": "uuid"
                    }
                  },
                  "required": [
                    "fileId"
                  ]
                }
              ]
            },
            "maxItems": 20
          }
        },
        "required": [
          "sessionId",
          "text"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": false,
        "destructiveHint": true,
        "idempotentHint": false,
        "openWorldHint": true
      }
    }
  },
  {
    "operation": "Sessions.stop",
    "definition": {
      "name": "stop_turn",
      "description": "Stops the running turn. Fails with `NO_ACTIVE_TURN` if none is running.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "sessionId": {
            "description": "Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          }
        },
        "required": [
          "sessionId"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": false,
        "destructiveHint": true,
        "idempotentHint": false,
        "openWorldHint": true
      }
    }
  },
  {
    "operation": "Sessions.answer",
    "definition": {
      "name": "answer_request",
      "description": "Answers a question or permission request of the agent. Only the first answer counts; later ones fail with\n`QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "sessionId": {
            "description": "Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "requestId": {
            "description": "The question or permission request to answer.",
            "type": "string",
            "minLength": 1,
            "maxLength": 128
          },
          "answers": {
            "description": "Answers to a question, by the names of its fields.",
            "type": "object",
            "additionalProperties": true
          },
          "optionId": {
            "description": "The chosen option. Required for a permission request, unless it is dismissed.",
            "type": "string",
            "minLength": 1,
            "maxLength": 128
          },
          "dismissed": {
            "description": "If true, declines the question or rejects the permission request.",
            "type": "boolean",
            "default": false
          }
        },
        "required": [
          "sessionId",
          "requestId"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": false,
        "destructiveHint": true,
        "idempotentHint": false,
        "openWorldHint": true
      }
    }
  },
  {
    "operation": "Sessions.events",
    "definition": {
      "name": "list_events",
      "description": "Returns the events of a session, oldest first. To follow a turn, call it again with the `seq` of the last event as `afterSeq`. A turn ends with `turn_complete`, `turn_stopped` or `turn_error`. After `permission_requested` or `question_requested` it waits for `answer_request`.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "sessionId": {
            "description": "Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "limit": {
            "description": "Maximum number of items to return. A page can contain fewer, even if more pages follow.",
            "type": "integer",
            "minimum": 1,
            "maximum": 200,
            "default": 50
          },
          "cursor": {
            "description": "The `nextCursor` of the previous page. Omit it to get the first page.",
            "type": "string",
            "minLength": 1,
            "maxLength": 512
          },
          "afterSeq": {
            "description": "Return only events after this sequence number. Ignored if `cursor` or `Last-Event-ID` is given.",
            "type": "integer",
            "minimum": 0
          },
          "epoch": {
            "description": "Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are\nreturned.",
            "type": "string",
            "minLength": 1,
            "maxLength": 64
          },
          "range": {
            "description": "A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`.",
            "type": "object",
            "properties": {
              "field": {
                "description": "JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text.",
                "type": "string",
                "maxLength": 512,
                "pattern": "^(/[\\s\\S]*)?$"
              },
              "offset": {
                "description": "Start, in UTF-16 code units. By default 0.",
                "type": "integer",
                "minimum": 0
              },
              "length": {
                "description": "Maximum length, in UTF-16 code units. By default as much as fits.",
                "type": "integer",
                "minimum": 1
              },
              "hash": {
                "description": "Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`.",
                "type": "string",
                "maxLength": 64
              }
            },
            "required": [
              "field"
            ],
            "additionalProperties": false
          }
        },
        "required": [
          "sessionId"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": true,
        "destructiveHint": false,
        "idempotentHint": true,
        "openWorldHint": false
      }
    }
  },
  {
    "operation": "Turns.run",
    "definition": {
      "name": "run_turn",
      "description": "Gives an agent a task and returns its answer, usage and changed files. Without `sessionId`, it first creates a session. If the turn takes long, the result has the status `running` and the turn continues: repeat the call with the same `idempotencyKey` to wait again, or follow the session with `list_events`. A call without that key starts another turn.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "idempotencyKey": {
            "description": "Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response\nwith the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a\ndifferent request, or, with `Retry-After`, if the first request is still being processed.",
            "type": "string",
            "minLength": 1,
            "maxLength": 255
          },
          "text": {
            "description": "Text of the prompt.",
            "type": "string",
            "minLength": 1,
            "maxLength": 100000
          },
          "sessionId": {
            "description": "Session to continue. Excludes the fields of a new session.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "agentType": {
            "description": "Agent type of the new session. By default that of the project, or else the gateway's default agent.",
            "type": "string",
            "minLength": 1,
            "maxLength": 64,
            "pattern": "^[a-z0-9][a-z0-9._-]*$"
          },
          "name": {
            "description": "Display name of the new session. By default the first line of the prompt.",
            "type": "string",
            "minLength": 1,
            "maxLength": 200
          },
          "visibility": {
            "description": "Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`.",
            "type": "string",
            "enum": [
              "tenant",
              "private"
            ]
          },
          "projectId": {
            "description": "Project that the session belongs to.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "repository": {
            "description": "Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none.",
            "anyOf": [
              {
                "description": "A repository at GitHub, as a short form of a `SourceReference`.\n\nThe gateway looks it up through the tenant's GitHub integration, and registers it unless it is registered. That needs no\n`integration:manage`. The new repository is named `owner/name`, has no credential and no commands, and is not trusted. The request fails\nwith `INTEGRATION_NOT_CONNECTED` if GitHub is not connected, with `NOT_FOUND` if the repository or `ref` does not exist, and with\n`CONFLICT` if the tenant cannot register more `repositories`.\n\nIf the owner has renamed a registered repository, naming it by its former name updates its location.\n\nA project or an import can name a repository before GitHub is connected. Its location then has the server `github.invalid`, until it is\nused with a connection.",
                "type": "object",
                "properties": {
                  "owner": {
                    "description": "Owner of a repository at GitHub: a user or an organization.",
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 100,
                    "pattern": "^[A-Za-z0-9][A-Za-z0-9_-]*$"
                  },
                  "name": {
                    "description": "Name of a repository at GitHub.",
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 100,
                    "pattern": "^(?!\\.\\.?$)[A-Za-z0-9._-]+$"
                  },
                  "ref": {
                    "description": "Branch or tag to check out. By default the repository's default branch.",
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 250,
                    "pattern": "^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$"
                  }
                },
                "required": [
                  "owner",
                  "name"
                ]
              },
              {
                "type": "null"
              }
            ]
          },
          "source": {
            "description": "Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project.",
            "type": "object",
            "properties": {
              "repositoryId": {
                "description": "ID of a registered repository, assigned by the gateway.",
                "type": "string",
                "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
                "format": "uuid"
              },
              "ref": {
                "description": "Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development\nmode, also a branch of a folder's remote, such as `origin/login`. With `pullRequest`, it names the base of that pull request.",
                "type": "string",
                "minLength": 1,
                "maxLength": 250,
                "pattern": "^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$"
              },
              "pullRequest": {
                "description": "Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to\nits remote `upstream` if it has one. Fails with `NOT_FOUND` if it does not exist, and with `INVALID_MESSAGE` for another repository.",
                "anyOf": [
                  {
                    "description": "Number of a pull request within its repository.",
                    "type": "integer",
                    "minimum": 1,
                    "maximum": 2147483647
                  },
                  {
                    "description": "URL of the page of a pull request.",
                    "type": "string",
                    "maxLength": 2000,
                    "pattern": "^https?://\\S+$"
                  }
                ]
              },
              "includeUncommitted": {
                "description": "If true, the session also gets the uncommitted files of a folder, as they are now. Fails with `INVALID_MESSAGE` for other kinds, with\n`pullRequest`, and if `ref` is not the branch that is checked out.\n\nIt does not get those within submodules or nested repositories, unreadable files, or untracked files above 100 MiB.",
                "type": "boolean",
                "default": false
              },
              "preferUpstream": {
                "description": "If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder\nis not changed. It has no effect outside of development mode, nor with `includeUncommitted` or `pullRequest`.\n\nMerging the work into the folder then also brings the commits of the upstream. Submodules still come from the folder, so one stays\nempty if the folder lacks its new commit.",
                "type": "boolean"
              }
            },
            "required": [
              "repositoryId"
            ]
          },
          "branchHint": {
            "description": "Words for the name of the session's branch in place of `name`, such as the first ones of its task.",
            "type": "string",
            "minLength": 1,
            "maxLength": 200
          },
          "settings": {
            "description": "Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the\nagent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.",
            "type": "object",
            "properties": {
              "modeId": {
                "description": "ID of the mode.",
                "type": "string",
                "minLength": 1,
                "maxLength": 256
              },
              "options": {
                "description": "Values of options by option ID, for example `model`.",
                "type": "object",
                "additionalProperties": {
                  "anyOf": [
                    {
                      "description": "Text value of an agent's option.",
                      "type": "string",
                      "maxLength": 4096
                    },
                    {
                      "type": "boolean"
                    }
                  ]
                }
              }
            },
            "required": []
          },
          "metadata": {
            "description": "Custom data of the client. The gateway only stores it.",
            "type": "object",
            "additionalProperties": true
          },
          "instructions": {
            "description": "Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.\n\nMembers who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a\nsystem message, and ACP agents with their first prompt. The demo agents ignore them.",
            "type": "string",
            "minLength": 1,
            "maxLength": 20000
          },
          "mcpServers": {
            "description": "MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with\n`INVALID_MESSAGE` if the agent cannot use one of them.",
            "type": "object",
            "additionalProperties": {
              "description": "Configuration of a server of the Model Context Protocol. It has either `command` or `url`. A request with other fields here fails with\n`INVALID_MESSAGE`.",
              "type": "object",
              "properties": {
                "command": {
                  "description": "Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`.",
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 4096
                },
                "args": {
                  "description": "Command-line arguments. Only with `command`.",
                  "type": "array",
                  "items": {
                    "description": "An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned.",
                    "type": "string",
                    "maxLength": 16384,
                    "format": "password"
                  },
                  "maxItems": 200
                },
                "env": {
                  "description": "Environment variables of the program, by name. Only with `command`.",
                  "type": "object",
                  "additionalProperties": {
                    "description": "An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned.",
                    "type": "string",
                    "maxLength": 16384,
                    "format": "password"
                  }
                },
                "url": {
                  "description": "HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`.",
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 4096,
                  "format": "password"
                },
                "headers": {
                  "description": "HTTP headers of each request, by name. Only with `url`.",
                  "type": "object",
                  "additionalProperties": {
                    "description": "An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned.",
                    "type": "string",
                    "maxLength": 16384,
                    "format": "password"
                  }
                },
                "type": {
                  "description": "Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`.",
                  "type": "string",
                  "enum": [
                    "stdio",
                    "http",
                    "sse"
                  ]
                }
              },
              "required": []
            }
          },
          "mcpServerNames": {
            "description": "Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails\nwith `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.",
            "type": "array",
            "items": {
              "description": "Name of an MCP server. Agents use it as the prefix of the server's tools.",
              "type": "string",
              "minLength": 1,
              "maxLength": 64,
              "pattern": "^[A-Za-z0-9][A-Za-z0-9_-]*$"
            },
            "maxItems": 20
          },
          "whenBusy": {
            "description": "Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and\nrun this one next.",
            "type": "string",
            "enum": [
              "reject",
              "queue",
              "interrupt"
            ],
            "default": "reject"
          },
          "attachments": {
            "description": "Files sent with the text.",
            "type": "array",
            "items": {
              "description": "A file sent with a prompt.\n\nIt becomes a file in the workspace's folder `attachments`. In its name, `_` replaces special characters. The name is shortened to 100\ncharacters and 240 bytes, and gets a number if it is taken. If the agent accepts them, the prompt also contains PNG, JPEG, GIF and WebP\nimages, audio, and texts of up to 256 KiB. For other files, an agent program receives the path.",
              "anyOf": [
                {
                  "description": "A file sent with a prompt, including its content.",
                  "type": "object",
                  "properties": {
                    "name": {
                      "description": "File name.",
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 255
                    },
                    "mimeType": {
                      "description": "Media type, for example `image/png`.",
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 127
                    },
                    "data": {
                      "description": "Content of the file, in base64.",
                      "type": "string",
                      "pattern": "^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$"
                    }
                  },
                  "required": [
                    "name",
                    "mimeType",
                    "data"
                  ]
                },
                {
                  "description": "A previously uploaded file sent with a prompt. The turn fails with `FILE_NOT_FOUND` if the file does not exist. The session keeps its\nown copy, so the uploaded file can be deleted afterwards.",
                  "type": "object",
                  "properties": {
                    "name": {
                      "description": "File name. By default that of the uploaded file.",
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 255
                    },
                    "mimeType": {
                      "description": "Media type, for example `image/png`. By default that of the uploaded file.",
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 127
                    },
                    "fileId": {
                      "description": "ID of the uploaded file.",
                      "type": "string",
                      "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
                      "format": "uuid"
                    }
                  },
                  "required": [
                    "fileId"
                  ]
                }
              ]
            },
            "maxItems": 20
          },
          "outputSchema": {
            "description": "JSON Schema that the agent's answer must match: draft 2020-12, or draft-07 if `$schema` names it. It is appended to the prompt.\n`$ref` can only point into the schema itself. A schema that is invalid, or takes longer than `schemaCheckTime` to compile, fails with\n`INVALID_MESSAGE`. So does one with a misspelt constraint, or with unknown keywords and no constraint but `type`, such as an object of\nZod. Keywords that begin with `x-`, or have a text of at least 1,000 characters, are annotations.",
            "type": "object",
            "additionalProperties": true
          },
          "maxCorrections": {
            "description": "Maximum number of further turns that ask the agent to correct an answer which does not match `outputSchema`.",
            "type": "integer",
            "minimum": 0,
            "maximum": 5,
            "default": 2
          },
          "permissions": {
            "description": "Policy for the agent's permission requests.\n- `reject`: rejects each request.\n- `allow`: allows each request once. A request that can only be allowed permanently is rejected.\n- `ask`: leaves the request open, so that a person or another client can answer it.",
            "type": "string",
            "enum": [
              "reject",
              "allow",
              "ask"
            ],
            "default": "reject"
          },
          "questions": {
            "description": "Policy for the agent's questions: dismiss each one, or leave it open for a person or another client.",
            "type": "string",
            "enum": [
              "dismiss",
              "ask"
            ],
            "default": "dismiss"
          },
          "timeLimitMs": {
            "description": "Time after which the turn is stopped, in milliseconds. It includes the time in the queue and all corrections.",
            "type": "integer",
            "minimum": 1,
            "maximum": 43200000,
            "default": 3600000
          },
          "range": {
            "description": "A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`.",
            "type": "object",
            "properties": {
              "field": {
                "description": "JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text.",
                "type": "string",
                "maxLength": 512,
                "pattern": "^(/[\\s\\S]*)?$"
              },
              "offset": {
                "description": "Start, in UTF-16 code units. By default 0.",
                "type": "integer",
                "minimum": 0
              },
              "length": {
                "description": "Maximum length, in UTF-16 code units. By default as much as fits.",
                "type": "integer",
                "minimum": 1
              },
              "hash": {
                "description": "Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`.",
                "type": "string",
                "maxLength": 64
              }
            },
            "required": [
              "field"
            ],
            "additionalProperties": false
          }
        },
        "required": [
          "text"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": false,
        "destructiveHint": true,
        "idempotentHint": false,
        "openWorldHint": true
      }
    }
  },
  {
    "operation": "SessionFiles.list",
    "definition": {
      "name": "list_files",
      "description": "Lists the files and folders in a folder of a session's workspace.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "sessionId": {
            "description": "Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "limit": {
            "description": "Maximum number of items to return. A page can contain fewer, even if more pages follow.",
            "type": "integer",
            "minimum": 1,
            "maximum": 200,
            "default": 50
          },
          "cursor": {
            "description": "The `nextCursor` of the previous page. Omit it to get the first page.",
            "type": "string",
            "minLength": 1,
            "maxLength": 512
          },
          "path": {
            "description": "Path of the folder, relative to the workspace. Empty for the workspace itself.",
            "type": "string",
            "maxLength": 4096,
            "default": ""
          },
          "depth": {
            "description": "Number of folder levels to list. 1 lists only the direct entries of the folder.",
            "type": "integer",
            "minimum": 1,
            "maximum": 10,
            "default": 1
          },
          "range": {
            "description": "A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`.",
            "type": "object",
            "properties": {
              "field": {
                "description": "JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text.",
                "type": "string",
                "maxLength": 512,
                "pattern": "^(/[\\s\\S]*)?$"
              },
              "offset": {
                "description": "Start, in UTF-16 code units. By default 0.",
                "type": "integer",
                "minimum": 0
              },
              "length": {
                "description": "Maximum length, in UTF-16 code units. By default as much as fits.",
                "type": "integer",
                "minimum": 1
              },
              "hash": {
                "description": "Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`.",
                "type": "string",
                "maxLength": 64
              }
            },
            "required": [
              "field"
            ],
            "additionalProperties": false
          }
        },
        "required": [
          "sessionId"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": true,
        "destructiveHint": false,
        "idempotentHint": true,
        "openWorldHint": false
      }
    }
  },
  {
    "operation": "SessionFiles.content",
    "definition": {
      "name": "read_file",
      "description": "Returns the current content of a workspace file, or the beginning of a long one. For another part, pass `range` with the field `/content` and an offset.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "sessionId": {
            "description": "Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.",
            "type": "string",
            "pattern": "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$",
            "format": "uuid"
          },
          "path": {
            "description": "Path of the file, relative to the workspace.",
            "type": "string",
            "maxLength": 4096,
            "minLength": 1
          },
          "range": {
            "description": "A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`.",
            "type": "object",
            "properties": {
              "field": {
                "description": "JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text.",
                "type": "string",
                "maxLength": 512,
                "pattern": "^(/[\\s\\S]*)?$"
              },
              "offset": {
                "description": "Start, in UTF-16 code units. By default 0.",
                "type": "integer",
                "minimum": 0
              },
              "length": {
                "description": "Maximum length, in UTF-16 code units. By default as much as fits.",
                "type": "integer",
                "minimum": 1
              },
              "hash": {
                "description": "Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`.",
                "type": "string",
                "maxLength": 64
              }
            },
            "required": [
              "field"
            ],
            "additionalProperties": false
          }
        },
        "required": [
          "sessionId",
          "path"
        ],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": true,
        "destructiveHint": false,
        "idempotentHint": true,
        "openWorldHint": false
      }
    }
  },
  {
    "operation": "Agents.list",
    "definition": {
      "name": "list_agents",
      "description": "Lists the agents available for new sessions.",
      "inputSchema": {
        "type": "object",
        "properties": {
          "limit": {
            "description": "Maximum number of items to return. A page can contain fewer, even if more pages follow.",
            "type": "integer",
            "minimum": 1,
            "maximum": 200,
            "default": 50
          },
          "cursor": {
            "description": "The `nextCursor` of the previous page. Omit it to get the first page.",
            "type": "string",
            "minLength": 1,
            "maxLength": 512
          },
          "range": {
            "description": "A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`.",
            "type": "object",
            "properties": {
              "field": {
                "description": "JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text.",
                "type": "string",
                "maxLength": 512,
                "pattern": "^(/[\\s\\S]*)?$"
              },
              "offset": {
                "description": "Start, in UTF-16 code units. By default 0.",
                "type": "integer",
                "minimum": 0
              },
              "length": {
                "description": "Maximum length, in UTF-16 code units. By default as much as fits.",
                "type": "integer",
                "minimum": 1
              },
              "hash": {
                "description": "Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`.",
                "type": "string",
                "maxLength": 64
              }
            },
            "required": [
              "field"
            ],
            "additionalProperties": false
          }
        },
        "required": [],
        "additionalProperties": false
      },
      "annotations": {
        "readOnlyHint": true,
        "destructiveHint": false,
        "idempotentHint": true,
        "openWorldHint": false
      }
    }
  }
];

/** Scopes of OAuth: the permissions that the tools need. */
export const MCP_SCOPES: readonly string[] = ["session:read","session:create","session:write"];
