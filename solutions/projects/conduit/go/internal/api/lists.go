package api

import (
	"net/http"
	"net/url"

	"conduit/internal/httpx"
	"conduit/internal/store"
)

func (app *App) listArticles(w http.ResponseWriter, r *http.Request, user store.User) error {
	query, err := httpx.ReadQuery(r)
	if err != nil {
		return err
	}
	return app.writePage(w, r, user, query, store.ListOptions{
		Tag:         optionalParameter(query, "tag"),
		Author:      optionalParameter(query, "author"),
		FavoritedBy: optionalParameter(query, "favorited"),
	})
}

func (app *App) feed(w http.ResponseWriter, r *http.Request, user store.User) error {
	query, err := httpx.ReadQuery(r)
	if err != nil {
		return err
	}
	return app.writePage(w, r, user, query, store.ListOptions{FollowerID: &user.ID})
}

// writePage adds the query's limit and offset to the options, and responds with that page.
func (app *App) writePage(
	w http.ResponseWriter, r *http.Request, user store.User, query url.Values, options store.ListOptions,
) error {
	v := Validator{}
	options.Limit = v.Integer("limit", query, 20, 1, 100)
	options.Offset = v.Integer("offset", query, 0, 0, 1_000_000_000)
	if err := v.Err(); err != nil {
		return err
	}
	var page store.ArticlePage
	err := app.reads.Read(r.Context(), user.ID, func(tx *store.Queries) (err error) {
		page, err = tx.ListArticles(r.Context(), options, user.ID)
		return err
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, page)
}

func optionalParameter(query url.Values, name string) *string {
	if !query.Has(name) {
		return nil
	}
	value := query.Get(name)
	return &value
}
