package store

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/postgres"
)

// ListOptions selects a page of articles. A nil filter matches every article.
type ListOptions struct {
	Tag, Author, FavoritedBy, FollowerID *string
	Limit, Offset                        int
}

type ArticlePage struct {
	Articles []Article `json:"articles"`
	Total    int       `json:"articlesCount"`
}

// where builds a WHERE clause from constant strings. A client's values only appear in args.
func (o ListOptions) where() (clause string, args pgx.NamedArgs) {
	clause, args = ` WHERE TRUE`, pgx.NamedArgs{}
	if o.Tag != nil {
		clause += ` AND articles.id IN (SELECT article_id FROM article_tags WHERE tag = @tag)`
		args["tag"] = postgres.SearchText(*o.Tag)
	}
	if o.Author != nil {
		clause += ` AND author_id = (SELECT id FROM users WHERE lower(username) = lower(@author COLLATE "C"))`
		args["author"] = postgres.SearchText(*o.Author)
	}
	if o.FavoritedBy != nil {
		clause += ` AND articles.id IN (
			SELECT article_id FROM favorites JOIN users ON users.id = user_id
			WHERE lower(username) = lower(@favorited_by COLLATE "C"))`
		args["favorited_by"] = postgres.SearchText(*o.FavoritedBy)
	}
	if o.FollowerID != nil {
		clause += ` AND author_id IN (SELECT followed_id FROM follows WHERE follower_id = @follower)`
		args["follower"] = *o.FollowerID
	}
	return clause, args
}

// ListArticles must run on a snapshot, so that the total and the page come from the same data.
func (q *Queries) ListArticles(ctx context.Context, options ListOptions, viewerID string) (ArticlePage, error) {
	var page ArticlePage
	where, args := options.where()
	err := q.db.QueryRow(ctx, `SELECT COUNT(*) FROM articles`+where, args).Scan(&page.Total)
	if err != nil {
		return ArticlePage{}, fmt.Errorf("count articles: %w", err)
	}
	// IDs increase in order of creation, and unlike timestamps, they are never equal.
	query := selectArticles + where + ` ORDER BY articles.id DESC LIMIT @limit OFFSET @offset`
	args["viewer"], args["with_body"] = viewerID, false
	args["limit"], args["offset"] = options.Limit, options.Offset
	page.Articles, err = postgres.QueryAll(ctx, q.db, scanArticle, query, args)
	if err != nil {
		return ArticlePage{}, fmt.Errorf("list articles: %w", err)
	}
	return page, nil
}
