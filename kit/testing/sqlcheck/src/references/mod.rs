//! The official course's reference queries, which would give the answers away in `tests.rs`.

use crate::{References, generate};

macro_rules! references {
    ($($constant:ident = $exercise:literal, $generate:ident, $databases:literal;)*) => {
        $(
            #[doc = concat!("The references of `", $exercise, "`.")]
            pub const $constant: References = References {
                queries: include_str!(concat!($exercise, ".sql")),
                generate: generate::$generate,
                databases: $databases,
            };
        )*
        #[cfg(test)]
        pub(crate) const ALL: &[(&str, References)] = &[$(($exercise, $constant)),*];
    };
}

references! {
    SELECT_JOIN = "select_join", library, 30;
    SQL_NULL_TRAPS = "sql_null_traps", nullable_shop, 64;
    SQL_FIRST_SELECT = "sql_first_select", shop, 250;
    SQL_HAVING_CASE = "sql_having_case", shop, 250;
    SQL_SELF_JOINS = "sql_self_joins", shop, 250;
    SQL_SUBQUERIES_SETS = "sql_subqueries_sets", shop, 250;
    SQL_DATES = "sql_dates", shop, 250;
    SQL_STRINGS_JSON = "sql_strings_json", shop, 250;
    SQL_WRITES_UPSERTS = "sql_writes_upserts", shop, 250;
    SQL_RANKING = "sql_ranking", shop, 250;
    SQL_RUNNING_TOTALS = "sql_running_totals", shop, 250;
    SQL_RECURSIVE_CTES = "sql_recursive_ctes", shop, 250;
    SQL_GAPS_ISLANDS = "sql_gaps_islands", shop, 250;
    SQL_JOIN_PLANS = "sql_join_plans", shop, 250;
}
