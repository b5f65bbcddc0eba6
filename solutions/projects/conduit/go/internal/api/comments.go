package api

import (
	"context"
	"log/slog"
	"net/http"
	"strconv"

	"conduit/internal/httpx"
	"conduit/internal/store"
)

type commentRequest struct {
	Body httpx.Field[string] `json:"body"`
}

func (app *App) listComments(w http.ResponseWriter, r *http.Request, user store.User) error {
	ctx := r.Context()
	var comments []store.Comment
	err := app.reads.Read(ctx, user.ID, func(tx *store.Queries) error {
		article, err := tx.Article(ctx, r.PathValue("slug"), user.ID)
		if err != nil {
			return err
		}
		comments, err = tx.Comments(ctx, article.ID, user.ID)
		return err
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"comments": comments})
}

func (app *App) createComment(w http.ResponseWriter, r *http.Request, user store.User) error {
	ctx := r.Context()
	original, err := app.store.Article(ctx, r.PathValue("slug"), user.ID)
	if err != nil {
		return err
	}
	body, err := readCommentBody(r)
	if err != nil {
		return err
	}
	// The check comes before the transaction, so a slow vendor can't exhaust the pool.
	if err := app.moderate(ctx, w, body); err != nil {
		return err
	}
	var comment store.Comment
	err = app.changeArticle(r, user, func(tx *store.Queries, article store.Article) (err error) {
		if article.ID != original.ID {
			return store.ErrArticleNotFound
		}
		comment, err = tx.CreateComment(ctx, article.ID, user.ID, body)
		if err != nil {
			return err
		}
		return tx.QueueNotification(ctx, article, comment)
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusCreated, httpx.Envelope{"comment": comment})
}

// moderate fails closed: a comment without a verdict isn't stored.
func (app *App) moderate(ctx context.Context, w http.ResponseWriter, body string) error {
	allowed, err := app.moderator.Check(ctx, body)
	if err != nil {
		slog.WarnContext(ctx, "moderation failed", "error", err)
		w.Header().Set("Retry-After", "1")
		return httpx.NewError(http.StatusServiceUnavailable, "moderation", "is unavailable")
	}
	if !allowed {
		return httpx.NewError(http.StatusUnprocessableEntity, "body", "was rejected")
	}
	return nil
}

func readCommentBody(r *http.Request) (string, error) {
	var input commentRequest
	if err := httpx.ReadJSON(r, "comment", &input); err != nil {
		return "", err
	}
	v := Validator{}
	body := v.Text("body", input.Body)
	return body, v.Err()
}

func (app *App) deleteComment(w http.ResponseWriter, r *http.Request, user store.User) error {
	ctx := r.Context()
	err := app.changeArticle(r, user, func(tx *store.Queries, article store.Article) error {
		id, err := strconv.ParseInt(r.PathValue("id"), 10, 64)
		if err != nil {
			return store.ErrCommentNotFound
		}
		comment, err := tx.Comment(ctx, article.ID, id, user.ID)
		if err != nil {
			return err
		}
		if comment.Author.ID != user.ID {
			return httpx.NewError(http.StatusForbidden, "comment", "forbidden")
		}
		return tx.DeleteComment(ctx, id)
	})
	if err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}
