-- Deleting a user looks up their rows in these tables, and so do the foreign key checks.
CREATE INDEX comments_by_author ON comments (author_id);
CREATE INDEX follows_by_followed ON follows (followed_id);
