-- The primary keys of these tables start with the article, but the filters need the other column.
CREATE INDEX article_tags_by_tag ON article_tags (tag);
CREATE INDEX favorites_by_user ON favorites (user_id);
