package diminuendo

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"iter"
	"reflect"
)

// StreamTurn runs a turn and yields its events, each once and in order, also across a restart of the gateway.
// The first is [*TurnStarted], and the last [*TurnComplete], [*TurnStopped] or [*TurnError].
// Answer the agent's requests with [Client.Allow], [Client.Reject] and [Client.Answer].
//
// The turn starts with the loop, and continues if the loop is left. Another loop, or another call with the same
// ClientTurnID, yields the events of the same turn from its start.
func (c *Client) StreamTurn(ctx context.Context, sessionID string, turn NewTurn) iter.Seq2[DurableEvent, error] {
	if turn.ClientTurnID == nil {
		turn.ClientTurnID = new(rand.Text())
	}
	return sequence(func(yield func(DurableEvent) bool) error {
		turnID, start, err := c.startTurn(ctx, sessionID, turn)
		if err != nil {
			return err
		}
		for event, err := range c.Sessions.EventsStream(ctx, sessionID, start) {
			if err != nil {
				return err
			}
			if snapshot, ok := event.(*StateSnapshot); ok && snapshot.Resume == "reset" {
				return ErrSessionReset
			}
			if event, ok := event.(DurableEvent); ok && turnOf(event) == turnID && (!yield(event) || endsTurn(event)) {
				return nil
			}
		}
		return ErrSessionDeleted
	})
}

// startTurn returns the ID of the turn, and a position before its first event.
func (c *Client) startTurn(ctx context.Context, sessionID string, turn NewTurn) (id string, start SessionsEventsStreamParams, err error) {
	log, err := c.Sessions.Events(ctx, sessionID, SessionsEventsParams{Limit: new(int64(1))})
	if err != nil {
		return "", start, err
	}
	receipt, err := c.Sessions.RunTurn(ctx, sessionID, turn)
	if err != nil {
		return "", start, err
	}
	if receipt.Duplicate != nil && *receipt.Duplicate {
		log.LastSeq = 0
	}
	return receipt.TurnID, SessionsEventsStreamParams{AfterSeq: &log.LastSeq, Epoch: &log.Epoch}, nil
}

// turnOf returns the ID of an event's turn, or "".
func turnOf(event DurableEvent) string {
	if unknown, ok := event.(*Unknown); ok {
		var fields struct{ TurnID string }
		_ = json.Unmarshal(unknown.JSON, &fields)
		return fields.TurnID
	}
	if id := reflect.Indirect(reflect.ValueOf(event).Elem().FieldByName("TurnID")); id.IsValid() {
		return id.String()
	}
	return ""
}

func endsTurn(event DurableEvent) bool {
	switch event.(type) {
	case *TurnComplete, *TurnStopped, *TurnError:
		return true
	}
	return false
}

// Allow allows a permission request once. Only the first answer to a request counts, and a later one is not an error:
// [ApprovalResolved] reports the outcome. [SessionsService.Answer] chooses any other option.
func (c *Client) Allow(ctx context.Context, request *PermissionRequested) error {
	for _, option := range request.Options {
		if option.Kind == "allow_once" {
			return c.answer(ctx, request.SessionID, NewAnswer{RequestID: request.RequestID, OptionID: &option.OptionID})
		}
	}
	return errors.New("the permission request cannot be allowed only once; choose an option with Sessions.Answer")
}

// Reject rejects a permission request, unless it has an answer already.
func (c *Client) Reject(ctx context.Context, request *PermissionRequested) error {
	return c.answer(ctx, request.SessionID, NewAnswer{RequestID: request.RequestID, Dismissed: new(true)})
}

// Answer answers or dismisses a question, unless it has an answer already. It sets the RequestID.
func (c *Client) Answer(ctx context.Context, question *QuestionRequested, answer NewAnswer) error {
	answer.RequestID = question.RequestID
	return c.answer(ctx, question.SessionID, answer)
}

func (c *Client) answer(ctx context.Context, sessionID string, answer NewAnswer) error {
	_, err := c.Sessions.Answer(ctx, sessionID, answer, func(r *request) { r.isPatient = true })
	if HasCode(err, ErrorCodeQuestionNotFound) {
		return nil
	}
	return err
}
