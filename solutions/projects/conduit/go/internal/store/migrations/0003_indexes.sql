-- PostgreSQL doesn't index foreign keys automatically. The second column returns the rows in order.
CREATE INDEX articles_by_author ON articles (author_id, id);
CREATE INDEX comments_by_article ON comments (article_id, id);

-- The primary keys of these tables start with the article, but the filters need the other column.
CREATE INDEX article_tags_by_tag ON article_tags (tag, article_id);
CREATE INDEX favorites_by_user ON favorites (user_id, article_id);
