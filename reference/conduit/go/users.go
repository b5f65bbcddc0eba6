package main

import (
	"crypto/subtle"
	"net/http"
)

func (app *App) register(w http.ResponseWriter, r *http.Request) error {
	form, err := readForm(r, "user")
	if err != nil {
		return err
	}
	user := User{
		Username: form.Username("username"),
		Email:    form.Email("email"),
		Password: form.NewPassword("password"),
	}
	if err := form.Err(); err != nil {
		return err
	}
	user, err = app.users.Create(user)
	if err != nil {
		return err
	}
	writeJSON(w, http.StatusCreated, userJSON(user, app.issueToken(user)))
	return nil
}

func (app *App) login(w http.ResponseWriter, r *http.Request) error {
	form, err := readForm(r, "user")
	if err != nil {
		return err
	}
	email, password := form.Email("email"), form.Text("password")
	if err := form.Err(); err != nil {
		return err
	}
	user, found := app.users.FindByEmail(email)
	if !found || subtle.ConstantTimeCompare([]byte(user.Password), []byte(password)) != 1 {
		return newAPIError(http.StatusUnauthorized, "credentials", "are invalid")
	}
	writeJSON(w, http.StatusOK, userJSON(user, app.issueToken(user)))
	return nil
}

func (app *App) currentUser(w http.ResponseWriter, r *http.Request) error {
	user, token, err := app.authenticate(r)
	if err != nil {
		return err
	}
	writeJSON(w, http.StatusOK, userJSON(user, token))
	return nil
}

func (app *App) updateUser(w http.ResponseWriter, r *http.Request) error {
	user, token, err := app.authenticate(r)
	if err != nil {
		return err
	}
	form, err := readForm(r, "user")
	if err != nil {
		return err
	}
	changes := UserChanges{
		Username: form.IfPresent("username", form.Username),
		Email:    form.IfPresent("email", form.Email),
		Password: form.IfPresent("password", form.NewPassword),
		Bio:      form.IfPresent("bio", form.OptionalText),
		Image:    form.IfPresent("image", form.OptionalText),
	}
	if err := form.Err(); err != nil {
		return err
	}
	user, err = app.users.Update(user.ID, changes)
	if err != nil {
		return err
	}
	writeJSON(w, http.StatusOK, userJSON(user, token))
	return nil
}

// userJSON lists the fields one by one, so the password can't leak by accident.
func userJSON(user User, token string) map[string]any {
	return map[string]any{"user": map[string]any{
		"username": user.Username,
		"email":    user.Email,
		"bio":      nullIfEmpty(user.Bio),
		"image":    nullIfEmpty(user.Image),
		"token":    token,
	}}
}

func nullIfEmpty(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
