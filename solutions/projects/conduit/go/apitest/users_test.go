package apitest

import (
	"maps"
	"testing"
)

func TestPasswordNeedsEightCharacters(t *testing.T) {
	ada := guest(t)

	ada.send("POST", "/users", ada.registration("1234567"), 422)
	ada.send("POST", "/users", ada.registration("12345678"), 201)
}

func TestLoginNeedsTheRightPassword(t *testing.T) {
	ada := register(t)
	right := object{"email": ada.email, "password": password}
	wrong := object{"email": ada.email, "password": "wrong guess"}

	guest(t).send("POST", "/users/login", object{"user": wrong}, 401)
	guest(t).send("POST", "/users/login", object{"user": right}, 200)
}

func TestUpdateKeepsTheOtherFields(t *testing.T) {
	ada := register(t)
	ada.send("PUT", "/user", object{"user": object{"bio": "Hi"}}, 200)

	ada.send("PUT", "/user", object{"user": object{"image": "ada.png"}}, 200)

	user := ada.send("GET", "/user", nil, 200).User
	if user.Bio != "Hi" || user.Image != "ada.png" {
		t.Errorf("bio, image = %q, %q, want Hi, ada.png", user.Bio, user.Image)
	}
}

func TestProfileHasOnlyPublicFields(t *testing.T) {
	ada := register(t)

	got := guest(t).send("GET", "/profiles/"+ada.username, nil, 200).Profile

	want := object{"username": ada.username, "bio": nil, "image": nil, "following": false}
	if !maps.Equal(got, want) {
		t.Errorf("profile = %v, want %v", got, want)
	}
}
