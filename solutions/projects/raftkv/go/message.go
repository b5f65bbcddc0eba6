package main

// The types of messages.
const (
	msgVote           = "vote"
	msgVoteResponse   = "vote_response"
	msgAppend         = "append"
	msgAppendResponse = "append_response"
	msgStaleTerm      = "stale_term" // carries nothing but the newer term
	msgSnapshot       = "snapshot"
)

// Message is what nodes send each other. Each type uses some of the fields.
type Message struct {
	Type string `json:"type"`
	Term int    `json:"term"`
	OK   bool   `json:"ok,omitempty"`

	// A candidate's last entry, or the entry before Entries. In the response to an
	// append, the index up to which the logs match, or the one that was rejected.
	Index   int `json:"index,omitempty"`
	LogTerm int `json:"log_term,omitempty"`

	Entries   []Entry   `json:"entries,omitempty"`
	Commit    int       `json:"commit,omitempty"`
	RetryFrom int       `json:"retry_from,omitempty"`
	Round     int       `json:"round,omitempty"`
	Snapshot  *Snapshot `json:"snapshot,omitempty"`
}
