package main

import (
	"context"
	"net/http"
)

type articleRequest struct {
	Title       Field[string]   `json:"title"`
	Description Field[string]   `json:"description"`
	Body        Field[string]   `json:"body"`
	Tags        Field[[]string] `json:"tagList"`
}

func (app *App) createArticle(w http.ResponseWriter, r *http.Request, user User) error {
	var input articleRequest
	if err := readJSON(r, "article", &input); err != nil {
		return err
	}
	v := Validator{}
	draft := Draft{
		Title:       v.Title("title", input.Title),
		Description: v.Text("description", input.Description),
		Body:        v.Text("body", input.Body),
		Tags:        v.Tags("tagList", input.Tags),
	}
	if err := v.Err(); err != nil {
		return err
	}
	key := r.Header.Get("Idempotency-Key")
	if len(key) > maxIdempotencyKeyLength {
		return newAPIError(http.StatusUnprocessableEntity, "idempotency_key", "is too long")
	}
	ctx := r.Context()
	var article Article
	err := app.store.Transact(ctx, func(tx *Queries) (err error) {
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
	return writeJSON(w, http.StatusCreated, envelope{"article": article})
}

func (app *App) getArticle(w http.ResponseWriter, r *http.Request, user User) error {
	article, err := app.store.Article(r.Context(), r.PathValue("slug"), user.ID)
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, envelope{"article": article})
}

func (app *App) updateArticle(w http.ResponseWriter, r *http.Request, user User) error {
	// Read the body first, so that a slow client can't keep the transaction open. An invalid
	// body is reported later, because 404 and 403 take precedence.
	changes, inputErr := readArticleChanges(r)
	ctx := r.Context()
	var article Article
	err := app.store.Transact(ctx, func(tx *Queries) error {
		old, err := ownArticle(ctx, tx, r.PathValue("slug"), user)
		if err != nil {
			return err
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
	return writeJSON(w, http.StatusOK, envelope{"article": article})
}

func readArticleChanges(r *http.Request) (ArticleChanges, error) {
	var input articleRequest
	if err := readJSON(r, "article", &input); err != nil {
		return ArticleChanges{}, err
	}
	v := Validator{}
	changes := ArticleChanges{
		Title:       ifPresent("title", input.Title, v.Title),
		Description: ifPresent("description", input.Description, v.Text),
		Body:        ifPresent("body", input.Body, v.Text),
		Tags:        ifPresent("tagList", input.Tags, v.Tags),
	}
	return changes, v.Err()
}

func (app *App) deleteArticle(w http.ResponseWriter, r *http.Request, user User) error {
	ctx := r.Context()
	err := app.store.Transact(ctx, func(tx *Queries) error {
		article, err := ownArticle(ctx, tx, r.PathValue("slug"), user)
		if err != nil {
			return err
		}
		return tx.DeleteArticle(ctx, article.ID)
	})
	if err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// ownArticle returns the article if the user wrote it, and a 404 or 403 error otherwise.
func ownArticle(ctx context.Context, tx *Queries, slug string, user User) (Article, error) {
	article, err := tx.Article(ctx, slug, user.ID)
	if err != nil {
		return Article{}, err
	}
	if article.Author.ID != user.ID {
		return Article{}, newAPIError(http.StatusForbidden, "article", "forbidden")
	}
	return article, nil
}

// setFavorite adds a favorite for POST, and removes it for DELETE.
func (app *App) setFavorite(w http.ResponseWriter, r *http.Request, user User) error {
	ctx := r.Context()
	var article Article
	err := app.store.Transact(ctx, func(tx *Queries) error {
		old, err := tx.Article(ctx, r.PathValue("slug"), user.ID)
		if err != nil {
			return err
		}
		if err := tx.SetFavorite(ctx, old.ID, user.ID, r.Method == http.MethodPost); err != nil {
			return err
		}
		article, err = tx.Article(ctx, old.Slug, user.ID)
		return err
	})
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, envelope{"article": article})
}

func (app *App) listTags(w http.ResponseWriter, r *http.Request) error {
	tags, err := app.store.Tags(r.Context())
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, envelope{"tags": tags})
}
