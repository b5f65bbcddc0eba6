-- Strings and JSON in SQL
--
-- Not every value has a column of its own. The shop's email domains are buried in the addresses,
-- and its products' colors and tags are in a JSON document. The tables and their sample rows are in
-- shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. email_domains (domain, customers): each domain in the customers' email addresses (the part
--    after the @) in lowercase, and its number of customers.
-- 2. masked_emails (id, masked): every customer's email address, with everything between its first
--    character and the @ replaced by exactly three asterisks. Keep the letters' case.
-- 3. packing_lists (order_id, names): each order that has items, with one product name per item, in
--    alphabetical order and separated by a comma and a space.
-- 4. product_colors (id, color): every product, with the string under the top-level key "color" in
--    its attributes. Show 'none' if it has no attributes, if the key is missing, or if its value is
--    JSON's null.
-- 5. tag_counts (tag, products): each tag in the top-level "tags" arrays, and the number of
--    products that have it. Tags are case-sensitive, and an array can repeat a tag.
--
-- Example: for the sample rows, email_domains returns ('mail.example', 3), ('work.example', 1).
-- Each question's result is shown below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: email_domains
-- Sample result (domain, customers): ('mail.example', 3), ('work.example', 1)
-- TODO step 1: the number of customers at each email domain

-- name: masked_emails
-- Sample result (id, masked): (1, 'a***@mail.example'), (2, 'B***@Mail.example'),
--   (3, 'c***@work.example'), (4, 'd***@mail.example')
-- TODO step 2: each customer's address, partly hidden

-- name: packing_lists
-- Sample result (order_id, names): (10, 'Mug, Pen'), (11, 'Desk, Lamp'), (12, 'Mug') and 3 more
-- TODO step 3: each order's product names in one string

-- name: product_colors
-- Sample result (id, color): (1, 'red'), (2, 'none'), (3, 'blue'), (4, 'none'), (5, 'none')
-- TODO step 4: every product's color

-- name: tag_counts
-- Sample result (tag, products): ('eco', 1), ('gift', 2)
-- TODO step 5: the number of products with each tag

-- name: scratch
-- SELECT * FROM customers;
