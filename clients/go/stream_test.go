package diminuendo

import (
	"testing"
	"time"
)

const snapshot = `{"type":"state_snapshot","epoch":"e","replayFrom":1}`

func TestSilentStreamReconnects(t *testing.T) {
	client, _ := scripted(t, thenSilence(streamOf(snapshot)), problem(404, `{"code":"SESSION_NOT_FOUND"}`))
	WithSilenceTimeout(time.Millisecond)(client)
	events := client.Sessions.EventsStream(t.Context(), "s", SessionsEventsStreamParams{})
	equal(t, typesOf(events), []string{"state_snapshot", "SESSION_NOT_FOUND: "})
}

func TestRoomResumesWithGapsAndAfterAReset(t *testing.T) {
	const event = `{"type":"room_event","seq":9,"ts":1}`
	client, requests := scripted(t,
		streamOf(`{"type":"room_joined","epoch":"e","resume":"live","lastSeq":5}`),
		streamOf(event, event),
		streamOf(`{"type":"room_joined","epoch":"f","resume":"reset"}`, event, `{"type":"room_deleted"}`))
	events := client.Rooms.EventsStream(t.Context(), "r", RoomsEventsStreamParams{})
	equal(t, typesOf(events), []string{"room_joined", "room_event", "room_joined", "room_event", "room_deleted"})
	for _, position := range []string{"", "epoch=e5", "epoch=e9"} {
		r := <-requests
		equal(t, r.URL.RawQuery+r.Header.Get("Last-Event-ID"), position)
	}
}

func TestActivityOutlastsADeletedSession(t *testing.T) {
	client, _ := scripted(t, streamOf(`{"type":"session_deleted"}`, `{"type":"newer","seq":"x"}`), problem(403, `{"code":"FORBIDDEN"}`))
	events := client.Activity.ListStream(t.Context(), ActivityListStreamParams{})
	equal(t, typesOf(events), []string{"session_deleted", "newer", "FORBIDDEN: "})
}

func TestTurnYieldsOnlyItsEvents(t *testing.T) {
	for last, end := range map[string]string{
		`{"type":"turn_error","seq":3,"ts":1,"turnId":"t"}`: "turn_error",
		`{"type":"state_snapshot","resume":"reset"}`:        ErrSessionReset.Error(),
		`{"type":"session_deleted"}`:                        ErrSessionDeleted.Error(),
	} {
		client, requests := scripted(t, success(200, `{"lastSeq":7,"epoch":"e"}`), success(202, `{"turnId":"t","duplicate":true}`),
			streamOf(snapshot, `{"type":"turn_complete","seq":1,"ts":1,"turnId":"other"}`, `{"type":"newer","seq":2,"ts":1,"turnId":"t"}`, last))
		equal(t, typesOf(client.StreamTurn(t.Context(), "s", NewTurn{})), []string{"newer", end})
		_, _ = <-requests, <-requests
		equal(t, (<-requests).URL.RawQuery, "afterSeq=0&epoch=e")
	}
}

func TestAllowIsNeverPermanentAndALateAnswerIsNoError(t *testing.T) {
	client, _ := scripted(t, problem(404, `{"code":"QUESTION_NOT_FOUND"}`))
	request := &PermissionRequested{SessionID: "s", Options: []PermissionOption{{Kind: "allow_always"}}}
	equal(t, client.Allow(t.Context(), request) != nil, true)
	equal(t, client.Reject(t.Context(), request), nil)
}
