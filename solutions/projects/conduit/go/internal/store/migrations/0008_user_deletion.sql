-- Deleting a user looks up the rows that refer to them.
CREATE INDEX comments_by_author ON comments (author_id);
CREATE INDEX follows_by_followed ON follows (followed_id);
