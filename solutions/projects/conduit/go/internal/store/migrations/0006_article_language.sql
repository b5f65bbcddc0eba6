-- The default covers the existing rows and the old version's inserts, without rewriting the table.
-- The summary stays in the description column, because renaming it would break the old version.
ALTER TABLE articles ADD COLUMN language TEXT NOT NULL DEFAULT 'en';
