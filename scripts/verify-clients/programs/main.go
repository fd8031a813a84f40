// Runs a turn with a client that oapi-codegen has generated, and prints the agent's answer.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"
)

func main() {
	ctx := context.Background()
	client, err := NewClientWithResponses(os.Args[1])
	check(err)
	agent := AgentType("echo")
	project, err := client.ProjectsCreateWithResponse(ctx, nil, NewProject{Name: "Example"})
	check(err)
	if project.JSON201 == nil {
		log.Fatalf("no project: %s", project.Body)
	}
	session, err := client.SessionsCreateWithResponse(ctx, nil, NewSession{AgentType: &agent, ProjectId: &project.JSON201.Id})
	check(err)
	if session.JSON201 == nil {
		log.Fatalf("no session: %s", session.Body)
	}
	id := session.JSON201.Id
	name := SessionName("Greeting")
	renamed, err := client.SessionsUpdateWithResponse(ctx, id, nil, SessionPatch{Name: &name})
	check(err)
	if renamed.JSON200 == nil || renamed.JSON200.ProjectId.IsNull() {
		log.Fatalf("renaming failed, or removed the project: %s", renamed.Body)
	}
	turn, err := client.SessionsRunTurnWithResponse(ctx, id, nil, NewTurn{Text: "Hello"})
	check(err)
	if turn.JSON202 == nil {
		log.Fatalf("no turn: %s", turn.Body)
	}

	var lastSeq Count
	for {
		page, err := client.SessionsEventsWithResponse(ctx, id, &SessionsEventsParams{AfterSeq: &lastSeq})
		check(err)
		if page.JSON200 == nil {
			log.Fatalf("no events: %s", page.Body)
		}
		for _, item := range page.JSON200.Items {
			event, err := item.ValueByDiscriminator()
			check(err)
			switch event := event.(type) {
			case TextDelta:
				fmt.Print(event.Text)
			case TurnComplete:
				return
			}
		}
		// Events are numbered without gaps.
		lastSeq += Count(len(page.JSON200.Items))
		time.Sleep(50 * time.Millisecond)
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
