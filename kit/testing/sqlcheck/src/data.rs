//! The contents of a test database, and how to make them smaller.

use std::collections::BTreeMap;

use rusqlite::types::Value;
use rusqlite::{Connection, Result, params_from_iter};

use crate::Rows;

/// The rows of each table, in the order in which they are inserted.
pub type Data = BTreeMap<String, Vec<Vec<Value>>>;

pub(crate) struct Table {
    pub name: String,
    pub columns: Vec<String>,
    foreign_keys: Vec<ForeignKey>,
}

/// A reference to the first column of `parent`.
struct ForeignKey {
    column: usize,
    parent: String,
    is_nullable: bool,
}

/// Some of a schema's tables.
pub(crate) struct Tables(pub Vec<Table>);

impl Tables {
    pub fn of(db: &Connection, keep: impl Fn(&String) -> bool) -> Result<Self> {
        let mut names = db.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'")?;
        let mut columns = db.prepare("SELECT name FROM pragma_table_info(?)")?;
        let mut keys = db.prepare(
            "SELECT c.cid, k.[table], NOT (c.[notnull] OR c.pk)
             FROM pragma_foreign_key_list(?1) AS k JOIN pragma_table_info(?1) AS c ON c.name = k.[from]",
        )?;
        let names: Vec<String> = names
            .query_map([], |row| row.get(0))?
            .collect::<Result<_>>()?;
        let tables = names.into_iter().filter(keep).map(|name| {
            let keys = keys.query_map([&name], |row| {
                Ok(ForeignKey {
                    column: row.get::<_, u16>(0)?.into(),
                    parent: row.get(1)?,
                    is_nullable: row.get(2)?,
                })
            })?;
            Ok(Table {
                columns: columns
                    .query_map([&name], |row| row.get(0))?
                    .collect::<Result<_>>()?,
                foreign_keys: keys.collect::<Result<_>>()?,
                name,
            })
        });
        tables.collect::<Result<_>>().map(Self)
    }

    pub fn read(&self, db: &Connection) -> Result<Data> {
        self.0
            .iter()
            .map(|table| Ok((table.name.clone(), table.read(db)?.values)))
            .collect()
    }

    /// Replaces the rows of these tables. Foreign keys must not be enforced.
    pub fn load(&self, db: &Connection, data: &Data) -> Result<()> {
        for Table { name, columns, .. } in &self.0 {
            db.prepare_cached(&format!("DELETE FROM {name}"))?
                .execute([])?;
            let parameters = vec!["?"; columns.len()].join(", ");
            let mut insert =
                db.prepare_cached(&format!("INSERT INTO {name} VALUES ({parameters})"))?;
            for row in &data[name] {
                insert.execute(params_from_iter(row))?;
            }
        }
        Ok(())
    }

    /// Removes rows for as long as the data still `fails`, and keeps the foreign keys valid.
    pub fn shrink(&self, data: &Data, mut fails: impl FnMut(&Data) -> bool) -> Data {
        let mut data = Data::from_iter(
            self.0
                .iter()
                .map(|it| (it.name.clone(), data[&it.name].clone())),
        );
        loop {
            let before = data.clone();
            for (table, rows) in &before {
                for row in rows.iter().rev() {
                    let mut candidates = Vec::from([false, true].map(|set_null| {
                        let mut smaller = data.clone();
                        self.remove(&mut smaller, table, row, set_null);
                        smaller
                    }));
                    candidates.dedup();
                    if let Some(smaller) =
                        candidates.into_iter().find(|it| *it != data && fails(it))
                    {
                        data = smaller;
                    }
                }
            }
            if data == before {
                return data;
            }
        }
    }

    /// Works like `ON DELETE CASCADE`, or like `ON DELETE SET NULL` where that is possible.
    fn remove(&self, data: &mut Data, table: &str, row: &[Value], set_null: bool) {
        let Some(at) = data[table].iter().position(|it| it == row) else {
            return;
        };
        data.entry(table.into()).or_default().remove(at);
        for child in &self.0 {
            for key in child.foreign_keys.iter().filter(|it| it.parent == table) {
                let rows = data.entry(child.name.clone()).or_default();
                let orphans = rows.iter_mut().filter(|it| it[key.column] == row[0]);
                if set_null && key.is_nullable {
                    orphans.for_each(|it| it[key.column] = Value::Null);
                } else {
                    for orphan in Vec::from_iter(orphans.map(|it| it.clone())) {
                        self.remove(data, &child.name, &orphan, set_null);
                    }
                }
            }
        }
    }
}

impl Table {
    pub fn read(&self, db: &Connection) -> Result<Rows> {
        Rows::fetch(&mut *db.prepare_cached(&format!("SELECT * FROM {}", self.name))?)
    }
}
