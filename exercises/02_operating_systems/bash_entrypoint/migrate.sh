# Stands in for a database migration.

echo migrated
