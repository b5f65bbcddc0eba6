-- Each filter gets an index, so that it doesn't have to scan every article.
CREATE INDEX articles_by_author ON articles (author_id);
CREATE INDEX article_tags_by_tag ON article_tags (tag);
CREATE INDEX favorites_by_user ON favorites (user_id);
