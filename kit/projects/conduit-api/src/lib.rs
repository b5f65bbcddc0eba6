//! Helpers that the tests of all Conduit stages share.

mod checks;
mod dotenv;
mod requests;
mod shutdown;
mod sqlite;
mod timestamps;
mod unreadable;

pub use checks::{ExpectError, earlier_tags, expect_new_tags, expect_tags};
pub use dotenv::{EnvDefault, dotenv_sets};
pub use requests::{
    Authenticate, User, article_fields, create_article, create_comment, current_user, email_of,
    login, new_article, password_of, register, register_with, registration, unique_user,
    user_fields, user_update, with, without,
};
pub use shutdown::has_stopped_accepting;
pub use sqlite::{SchemaObject, schema};
pub use timestamps::{expect_current_time, expect_never_updated, next_millisecond, timestamp};
pub use unreadable::UnreadableArticle;
