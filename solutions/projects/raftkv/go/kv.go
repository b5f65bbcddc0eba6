package main

// Store is the state machine. The same requests in the same order lead to the same state.
type Store struct {
	Values   map[string]string
	Sessions map[string]Session
}

// Session is a client's latest write. One is enough, because a client has only
// one request outstanding.
type Session struct {
	Seq    int64
	Result *string
}

// NewStore returns an empty store.
func NewStore() *Store {
	return &Store{Values: map[string]string{}, Sessions: map[string]Session{}}
}

// Execute runs a request and returns its result.
func (s *Store) Execute(request Request) *string {
	switch request.Op {
	case "put":
		s.Values[request.Key] = request.Value
		return nil
	case "append":
		s.Values[request.Key] += request.Value
	}
	if value, ok := s.Values[request.Key]; ok {
		return &value
	}
	return nil
}

// ExecuteOnce runs a write unless it is a duplicate, and reports whether it ran.
// The result is in the client's session.
func (s *Store) ExecuteOnce(request Request) bool {
	if session, ok := s.Sessions[request.Client]; ok && request.Seq <= session.Seq {
		return false
	}
	s.Sessions[request.Client] = Session{Seq: request.Seq, Result: s.Execute(request)}
	return true
}
