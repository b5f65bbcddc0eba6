package main

import (
	"context"
	"database/sql"
	"fmt"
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
func (o ListOptions) where() (clause string, args []any) {
	clause = ` WHERE TRUE`
	if o.Tag != nil {
		clause += ` AND articles.id IN (SELECT article_id FROM article_tags WHERE tag = :tag)`
		args = append(args, sql.Named("tag", *o.Tag))
	}
	if o.Author != nil {
		clause += ` AND author_id = (SELECT id FROM users WHERE username = :author)`
		args = append(args, sql.Named("author", *o.Author))
	}
	if o.FavoritedBy != nil {
		clause += ` AND articles.id IN (
			SELECT article_id FROM favorites JOIN users ON users.id = user_id
			WHERE username = :favorited_by)`
		args = append(args, sql.Named("favorited_by", *o.FavoritedBy))
	}
	if o.FollowerID != nil {
		clause += ` AND author_id IN (SELECT followed_id FROM follows WHERE follower_id = :follower)`
		args = append(args, sql.Named("follower", *o.FollowerID))
	}
	return clause, args
}

// ListArticles reads a snapshot, so that the total and the page come from the same data.
func (s *Store) ListArticles(ctx context.Context, options ListOptions, viewerID string) (ArticlePage, error) {
	var page ArticlePage
	err := s.Read(ctx, func(tx *Queries) error {
		where, args := options.where()
		err := tx.db.QueryRowContext(ctx, `SELECT COUNT(*) FROM articles`+where, args...).Scan(&page.Total)
		if err != nil {
			return fmt.Errorf("count articles: %w", err)
		}
		// IDs increase in order of creation, and unlike timestamps, they are never equal.
		query := selectArticles + where + ` ORDER BY articles.id DESC LIMIT :limit OFFSET :offset`
		args = append(args, sql.Named("viewer", viewerID), sql.Named("with_body", false),
			sql.Named("limit", options.Limit), sql.Named("offset", options.Offset))
		page.Articles, err = queryAll(ctx, tx.db, scanArticle, query, args...)
		if err != nil {
			return fmt.Errorf("list articles: %w", err)
		}
		return nil
	})
	return page, err
}
