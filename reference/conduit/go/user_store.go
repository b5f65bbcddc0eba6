package main

import (
	"net/http"
	"strconv"
	"strings"
	"sync"
)

type User struct {
	ID       string
	Username string
	Email    string
	Password string
	Bio      string
	Image    string
}

// UserChanges is a partial update, in which nil leaves a field unchanged.
type UserChanges struct {
	Username, Email, Password, Bio, Image *string
}

// UserStore keeps users in memory.
type UserStore struct {
	// Requests run concurrently. The mutex protects the map, and keeps another
	// request from taking a username between the check for conflicts and the write.
	mutex sync.Mutex
	users map[string]User
}

func newUserStore() *UserStore {
	return &UserStore{users: map[string]User{}}
}

// Create gives the user an ID and stores it.
func (s *UserStore) Create(user User) (User, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	user.ID = strconv.Itoa(len(s.users) + 1)
	return user, s.save(user)
}

func (s *UserStore) Update(id string, changes UserChanges) (User, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	// This is a copy, so a rejected update changes nothing.
	user := s.users[id]
	setIfPresent(&user.Username, changes.Username)
	setIfPresent(&user.Email, changes.Email)
	setIfPresent(&user.Password, changes.Password)
	setIfPresent(&user.Bio, changes.Bio)
	setIfPresent(&user.Image, changes.Image)
	return user, s.save(user)
}

func setIfPresent(field, value *string) {
	if value != nil {
		*field = *value
	}
}

func (s *UserStore) Find(id string) (User, bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	user, found := s.users[id]
	return user, found
}

func (s *UserStore) FindByEmail(email string) (User, bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for _, user := range s.users {
		if lowerASCII(user.Email) == lowerASCII(email) {
			return user, true
		}
	}
	return User{}, false
}

// save stores the user unless there is a conflict. The caller holds the mutex.
func (s *UserStore) save(user User) error {
	conflicts := map[string][]string{}
	for _, other := range s.users {
		if other.ID == user.ID {
			continue
		}
		if lowerASCII(other.Username) == lowerASCII(user.Username) {
			conflicts["username"] = []string{"has already been taken"}
		}
		if lowerASCII(other.Email) == lowerASCII(user.Email) {
			conflicts["email"] = []string{"has already been taken"}
		}
	}
	if len(conflicts) > 0 {
		return &APIError{Status: http.StatusConflict, Errors: conflicts}
	}
	s.users[user.ID] = user
	return nil
}

// lowerASCII is like strings.ToLower, but leaves letters such as É alone.
func lowerASCII(text string) string {
	return strings.Map(func(r rune) rune {
		if 'A' <= r && r <= 'Z' {
			return r - 'A' + 'a'
		}
		return r
	}, text)
}
