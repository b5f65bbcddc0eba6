//! Symptoms of common mistakes with web frameworks, and their hints. They apply to every stage.

/// The environment variable with which a project asks its service to hash passwords cheaply.
pub const HASHING_VARIABLE: &str = "PASSWORD_HASHING";

/// Calls that hash a password with a framework's default parameters, and names of algorithms.
pub const HASHERS: [&str; 8] = [
    "make_password",
    "set_password",
    "create_user(",
    "generate_password_hash",
    "argon2",
    "bcrypt",
    "pbkdf2",
    "scrypt",
];

/// The frameworks that have hints of their own.
pub const FRAMEWORKS: &[Framework] = &[DJANGO];

/// A web framework that learners build projects with.
#[derive(Debug)]
pub struct Framework {
    /// Code that shows that a project uses the framework, in lowercase.
    pub import: &'static str,
    /// How to hash passwords cheaply, as the end of a sentence.
    pub hashing_advice: &'static str,
    /// How to recognize an exception that the framework didn't log.
    pub hidden_traceback: HiddenTraceback,
}

/// The mistake of leaving a framework's exceptions unlogged.
#[derive(Debug)]
pub struct HiddenTraceback {
    /// Text on the framework's default error page.
    pub error_page: &'static str,
    /// The setting that logs exceptions. Code that mentions it gets no hint.
    pub setting: &'static str,
    /// The mistake's name.
    pub name: &'static str,
    /// What is wrong.
    pub why: &'static str,
    /// How to fix it.
    pub hint: &'static str,
}

const DJANGO: Framework = Framework {
    import: "from django",
    hashing_advice: "set PASSWORD_HASHERS to a hasher with one iteration. \
        `backlings read conduit_frameworks` has the code.",
    // By default, Django only prints a traceback with `DEBUG = True`.
    hidden_traceback: HiddenTraceback {
        error_page: "Server Error (500)",
        setting: "LOGGING",
        name: "hidden_django_traceback",
        why: "a Django view raises an exception, and nothing logs it.",
        hint: "A view raised an exception. To see its traceback with `DEBUG = False`, set LOGGING \
            so that the root logger has a `logging.StreamHandler`.",
    },
};
