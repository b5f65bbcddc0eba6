package api

import (
	"net/http"

	"conduit/internal/httpx"
	"conduit/internal/store"
)

func (app *App) getProfile(w http.ResponseWriter, r *http.Request, user store.User) error {
	var profile store.Profile
	err := app.reads.Read(r.Context(), user.ID, func(tx *store.Queries) (err error) {
		profile, err = tx.Profile(r.Context(), r.PathValue("username"), user.ID)
		return err
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"profile": profile})
}

// setFollowing adds a follow for POST, and removes it for DELETE.
func (app *App) setFollowing(w http.ResponseWriter, r *http.Request, user store.User) error {
	ctx := r.Context()
	var profile store.Profile
	err := app.store.TransactAs(ctx, user.ID, func(tx *store.Queries) (err error) {
		if profile, err = tx.Profile(ctx, r.PathValue("username"), user.ID); err != nil {
			return err
		}
		profile.Following = r.Method == http.MethodPost
		if profile.Following && profile.ID == user.ID {
			return httpx.NewError(http.StatusUnprocessableEntity, "profile", "can't be your own")
		}
		return tx.SetFollowing(ctx, user.ID, profile.ID, profile.Following)
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"profile": profile})
}
