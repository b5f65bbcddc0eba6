package main

import (
	"net/http"
	"strconv"
)

type commentRequest struct {
	Body Field[string] `json:"body"`
}

func (app *App) listComments(w http.ResponseWriter, r *http.Request, user User) error {
	ctx := r.Context()
	var comments []Comment
	err := app.store.Read(ctx, func(tx *Queries) error {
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
	return writeJSON(w, http.StatusOK, envelope{"comments": comments})
}

func (app *App) createComment(w http.ResponseWriter, r *http.Request, user User) error {
	// As in updateArticle, the body is read before the transaction, but a 404 takes precedence.
	body, inputErr := readCommentBody(r)
	ctx := r.Context()
	var comment Comment
	err := app.store.Transact(ctx, func(tx *Queries) error {
		article, err := tx.Article(ctx, r.PathValue("slug"), user.ID)
		if err != nil {
			return err
		}
		if inputErr != nil {
			return inputErr
		}
		comment, err = tx.CreateComment(ctx, article.ID, user.ID, body)
		return err
	})
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusCreated, envelope{"comment": comment})
}

func readCommentBody(r *http.Request) (string, error) {
	var input commentRequest
	if err := readJSON(r, "comment", &input); err != nil {
		return "", err
	}
	v := Validator{}
	body := v.Text("body", input.Body)
	return body, v.Err()
}

func (app *App) deleteComment(w http.ResponseWriter, r *http.Request, user User) error {
	ctx := r.Context()
	err := app.store.Transact(ctx, func(tx *Queries) error {
		article, err := tx.Article(ctx, r.PathValue("slug"), user.ID)
		if err != nil {
			return err
		}
		id, err := strconv.ParseInt(r.PathValue("id"), 10, 64)
		if err != nil {
			return errCommentNotFound
		}
		comment, err := tx.Comment(ctx, article.ID, id, user.ID)
		if err != nil {
			return err
		}
		if comment.Author.ID != user.ID {
			return newAPIError(http.StatusForbidden, "comment", "forbidden")
		}
		return tx.DeleteComment(ctx, id)
	})
	if err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}
