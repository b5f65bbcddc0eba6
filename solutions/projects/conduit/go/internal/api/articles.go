package api

import (
	"net/http"

	"conduit/internal/httpx"
	"conduit/internal/store"
)

const maxIdempotencyKeyLength = 255

type articleRequest struct {
	Title       httpx.Field[string]   `json:"title"`
	Summary     httpx.Field[string]   `json:"summary"`
	Description httpx.Field[string]   `json:"description"`
	Body        httpx.Field[string]   `json:"body"`
	Tags        httpx.Field[[]string] `json:"tagList"`
	Language    httpx.Field[string]   `json:"language"`
}

// summary returns the field that the client used, and its name. Old clients send a description.
func (a articleRequest) summary() (string, httpx.Field[string]) {
	if a.Summary.Present {
		return "summary", a.Summary
	}
	return "description", a.Description
}

func (app *App) createArticle(w http.ResponseWriter, r *http.Request, user store.User) error {
	var input articleRequest
	if err := httpx.ReadJSON(r, "article", &input); err != nil {
		return err
	}
	v := Validator{}
	draft := store.Draft{
		Title:    v.Title("title", input.Title),
		Summary:  v.Text(input.summary()),
		Body:     v.Text("body", input.Body),
		Tags:     v.Tags("tagList", input.Tags),
		Language: v.Language("language", input.Language),
	}
	if err := v.Err(); err != nil {
		return err
	}
	key := r.Header.Get("Idempotency-Key")
	if len(key) > maxIdempotencyKeyLength {
		return httpx.NewError(http.StatusUnprocessableEntity, "idempotency_key", "is too long")
	}
	ctx := r.Context()
	var article store.Article
	err := app.store.TransactAs(ctx, user.ID, func(tx *store.Queries) (err error) {
		if key != "" {
			article, err = tx.CreateArticleOnce(ctx, user.ID, key, draft)
		} else {
			article, err = tx.CreateArticle(ctx, user.ID, draft)
		}
		return err
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusCreated, httpx.Envelope{"article": article})
}

func (app *App) getArticle(w http.ResponseWriter, r *http.Request, user store.User) error {
	article, err := app.cache.Get(r.Context(), r.PathValue("slug"), user.ID)
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"article": article})
}

func (app *App) updateArticle(w http.ResponseWriter, r *http.Request, user store.User) error {
	// Read the body first, so that a slow client can't keep the transaction open. An invalid
	// body is reported later, because 404 and 403 take precedence.
	changes, inputErr := readArticleChanges(r)
	ctx := r.Context()
	var article store.Article
	err := app.changeArticle(r, user, func(tx *store.Queries, old store.Article) (err error) {
		if old.Author.ID != user.ID {
			return errNotAuthor
		}
		if inputErr != nil {
			return inputErr
		}
		article, err = tx.UpdateArticle(ctx, old, changes)
		return err
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"article": article})
}

func readArticleChanges(r *http.Request) (store.ArticleChanges, error) {
	var input articleRequest
	if err := httpx.ReadJSON(r, "article", &input); err != nil {
		return store.ArticleChanges{}, err
	}
	v := Validator{}
	summaryName, summary := input.summary()
	changes := store.ArticleChanges{
		Title:    ifPresent("title", input.Title, v.Title),
		Summary:  ifPresent(summaryName, summary, v.Text),
		Body:     ifPresent("body", input.Body, v.Text),
		Tags:     ifPresent("tagList", input.Tags, v.Tags),
		Language: ifPresent("language", input.Language, v.Language),
	}
	return changes, v.Err()
}

func (app *App) deleteArticle(w http.ResponseWriter, r *http.Request, user store.User) error {
	ctx := r.Context()
	err := app.changeArticle(r, user, func(tx *store.Queries, article store.Article) error {
		if article.Author.ID != user.ID {
			return errNotAuthor
		}
		return tx.DeleteArticle(ctx, article.ID)
	})
	if err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// changeArticle runs fn in a transaction that has locked the request's article, and then invalidates
// the cache.
func (app *App) changeArticle(r *http.Request, user store.User, fn func(*store.Queries, store.Article) error) error {
	ctx := r.Context()
	var changedAuthorID string
	err := app.store.TransactAs(ctx, user.ID, func(tx *store.Queries) error {
		article, err := tx.LockArticle(ctx, r.PathValue("slug"), user.ID)
		if err != nil {
			return err
		}
		if err := fn(tx, article); err != nil {
			return err
		}
		changedAuthorID = article.Author.ID
		return nil
	})
	// A commit that returned an error may still have succeeded.
	app.cache.Invalidate(ctx, changedAuthorID)
	return err
}

// setFavorite adds a favorite for POST, and removes it for DELETE.
func (app *App) setFavorite(w http.ResponseWriter, r *http.Request, user store.User) error {
	ctx := r.Context()
	var article store.Article
	err := app.changeArticle(r, user, func(tx *store.Queries, old store.Article) (err error) {
		if err := tx.SetFavorite(ctx, old.ID, user.ID, r.Method == http.MethodPost); err != nil {
			return err
		}
		article, err = tx.Article(ctx, old.Slug, user.ID)
		return err
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"article": article})
}

func (app *App) listTags(w http.ResponseWriter, r *http.Request, user store.User) error {
	var tags []string
	err := app.reads.Read(r.Context(), user.ID, func(tx *store.Queries) (err error) {
		tags, err = tx.Tags(r.Context())
		return err
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"tags": tags})
}
