namespace Diminuendo;

// TypeSpec has no decorator for the `webhooks` of OpenAPI 3.1. The generator renames this extension, and adds schemas and examples.
@@TypeSpec.OpenAPI.extension(
  Diminuendo,
  "x-webhooks",
  #{
    journalEntry: #{
      post: #{
        operationId: "Webhooks_receive",
        summary: "Delivers a journal entry",
        description: "The gateway sends an entry of the journal, without `address`, to the `url` of a webhook. The request is signed as Standard Webhooks define it. An entry can arrive more than once.",
        tags: #["Webhooks"],
        parameters: #[
          #{
            name: "webhook-id",
            in: "header",
            required: true,
            description: "ID of the entry. It is the same in every attempt.",
            schema: #{ type: "string" },
          },
          #{
            name: "webhook-timestamp",
            in: "header",
            required: true,
            description: "Time of the attempt, in seconds since 1970.",
            schema: #{ type: "integer" },
          },
          #{
            name: "webhook-signature",
            in: "header",
            required: true,
            description: "Signatures, separated by spaces: `v1,` and the HMAC-SHA256 of `ID.TIMESTAMP.BODY` in Base64. There are two for a while after the secret was rotated.",
            schema: #{ type: "string" },
          }
        ],
        requestBody: #{
          required: true,
          content: #{ `application/cloudevents+json`: #{ schema: #{ $ref: "#/components/schemas/JournalEntry" } } },
        },
        responses: #{
          `2XX`: #{ description: "The entry is accepted." },
          `410`: #{ description: "The gateway disables the webhook." },
          default: #{ description: "The gateway tries again later." },
        },
      },
    },
    notification: #{
      post: #{
        operationId: "Notifications_receive",
        summary: "Delivers a notification",
        description: "The gateway sends a person's notification to the `webhookUrl` of their notification settings. The request is not signed, so keep the URL secret.",
        tags: #["Notifications"],
        requestBody: #{
          required: true,
          content: #{ `application/json`: #{ schema: #{ $ref: "#/components/schemas/WebhookNotification" } } },
        },
        responses: #{
          `2XX`: #{ description: "The notification is accepted." },
          `4XX`: #{ description: "The notification is not delivered." },
        },
      },
    },
  }
);
