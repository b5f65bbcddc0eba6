-- The previous version keeps running during the deploy, so this migration only adds. That version's
-- INSERT doesn't name the column and gets the default. A constant default doesn't rewrite the table.
--
-- The API's `summary` stays in the column `description`, because a rename would break every query of
-- the previous version.
ALTER TABLE articles ADD COLUMN language text NOT NULL DEFAULT 'en';
