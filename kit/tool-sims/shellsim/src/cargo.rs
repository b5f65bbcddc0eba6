//! Models cargo's command line, and the rustup components that some subcommands need.

use crate::{Args, among};

/// The subcommands that come from optional components, and the names of those components.
pub const COMPONENTS: [(&str, &str); 2] = [("clippy", "clippy"), ("fmt", "rustfmt")];

/// The options of the subcommands that compile code, apart from those that only some of them have.
const FLAGS: &str = "-v --verbose -q --quiet -h --help --workspace --all --lib --bins --examples \
    --all-features --no-default-features --unit-graph --timings --ignore-rust-version --locked \
    --offline --frozen";
const VALUED: &str = "--message-format --color --config -Z -p --package --exclude --bin --example \
    --test --bench -F --features --profile -j --jobs --target --target-dir --artifact-dir \
    --manifest-path --lockfile-path --explain";
/// The options with a value that only `install` and `chef` have.
const OTHER_VALUED: &str = "--path --root --version --vers --git --branch --tag --rev --registry \
    --recipe-path";
/// Options that belong to cargo, and that the test harness and rustc reject.
const ONLY_CARGO: &str = "--locked --frozen --offline --workspace --all-targets --all-features \
    --no-default-features --features --release --no-fail-fast";

/// The rustup components that a toolchain doesn't have.
#[derive(Default)]
pub struct MissingComponents(Vec<&'static str>);

impl MissingComponents {
    /// Returns the components that rustup's minimal profile leaves out.
    pub fn minimal_profile() -> Self {
        Self(COMPONENTS.map(|(_, component)| component).into())
    }

    /// Returns the components that a container image doesn't have. The official `rust` image uses
    /// the minimal profile.
    pub fn in_image(image: &str) -> Self {
        let name = image.split([':', '@']).next().unwrap_or_default();
        if name == "rust" || name.ends_with("library/rust") || name == "docker.io/rust" {
            return Self::minimal_profile();
        }
        Self::default()
    }

    /// Installs the components that are named in `request`, such as rustup's arguments.
    pub fn install(&mut self, request: &str) {
        let request = request.replace('=', " ");
        let all = request.contains("--profile default") || request.contains("--profile complete");
        self.0.retain(|name| !all && !request.contains(name));
    }

    /// Returns rustup's error if the subcommand isn't installed.
    pub fn error(&self, subcommand: &str) -> Option<String> {
        let (_, component) = COMPONENTS.iter().find(|(name, _)| *name == subcommand)?;
        self.0.contains(component).then(|| {
            format!(
                "error: 'cargo-{subcommand}' is not installed for the toolchain; to install it, \
                 run `rustup component add {component}`"
            )
        })
    }
}

/// A parsed cargo command line.
pub struct Invocation<'a> {
    /// The toolchain that `+toolchain` selects.
    pub toolchain: Option<&'a str>,
    /// The subcommand with any alias spelled out, or an empty string.
    pub subcommand: &'a str,
    /// The arguments other than the toolchain and the subcommand.
    pub words: Vec<&'a str>,
    /// The options and operands before any `--`.
    pub args: Args<'a>,
}

impl<'a> Invocation<'a> {
    /// Parses the arguments that follow `cargo`.
    pub fn parse(words: &[&'a str]) -> Self {
        let toolchain = words.first().and_then(|word| word.strip_prefix('+'));
        let mut words = words[usize::from(toolchain.is_some())..].to_vec();
        let at = (0..words.len())
            .find(|&at| !words[at].starts_with('-') && (at == 0 || !among(words[at - 1], VALUED)));
        let subcommand = match at.map_or("", |at| words.remove(at)) {
            "b" => "build",
            "c" => "check",
            "d" => "doc",
            "r" => "run",
            "t" => "test",
            other => other,
        };
        let own = words.split(|word| *word == "--").next().unwrap_or_default();
        let args = match subcommand {
            "new" | "init" => Args::new(own, "--name --vcs --edition"),
            _ => Args::new(own, &format!("{VALUED} {OTHER_VALUED}")),
        };
        Self {
            toolchain,
            subcommand,
            words,
            args,
        }
    }

    /// Returns the arguments after `--`.
    pub fn forwarded(&self) -> &[&'a str] {
        self.words
            .splitn(2, |word| *word == "--")
            .nth(1)
            .unwrap_or_default()
    }

    /// Returns the error that cargo reports for these arguments, if it rejects them.
    pub fn usage_error(&self) -> Option<String> {
        let targets = "--tests --benches --all-targets";
        let compile = format!("{FLAGS} {targets} -r --release --future-incompat-report");
        // The flags, the number of operands, and whether arguments can follow `--`.
        let (flags, operands, forwards) = match self.subcommand {
            "build" | "check" => (format!("{compile} --keep-going"), 0, false),
            "test" => (format!("{compile} --no-run --no-fail-fast --doc"), 1, true),
            "bench" => (
                format!("{FLAGS} {targets} --no-run --no-fail-fast"),
                1,
                true,
            ),
            "clippy" => {
                let own =
                    "--no-deps --fix --allow-dirty --allow-staged --allow-no-vcs --broken-code";
                (
                    format!("{compile} {own} --keep-going -V --version"),
                    0,
                    true,
                )
            }
            "doc" => {
                let own = "--open --no-deps --document-private-items";
                (format!("{FLAGS} {own} -r --release --keep-going"), 0, false)
            }
            "fetch" => (
                "-v --verbose -q --quiet -h --help --locked --offline --frozen".into(),
                0,
                false,
            ),
            "install" => {
                let own = "-f --force -n --dry-run --no-track --list --debug --keep-going --index";
                (format!("{FLAGS} {OTHER_VALUED} {own}"), usize::MAX, true)
            }
            "fmt" => {
                let own = "-q --quiet -v --verbose --version --all --check -h --help";
                (own.into(), 0, true)
            }
            _ => return None,
        };
        let unexpected = |arg: &str| {
            let error = format!("error: unexpected argument '{arg}' found");
            Some(match self.subcommand {
                "test" if arg.starts_with('-') => {
                    format!("{error}; options for the test binary go after `--`")
                }
                "clippy" if arg.starts_with('-') => format!("{error}; lint options go after `--`"),
                _ => error,
            })
        };

        let option = self.args.unknown_option(&format!("{VALUED} {flags}"));
        let forwarded = self.forwarded().first().filter(|_| !forwards);
        if let Some(arg) = option.or(self.args.operands.get(operands).or(forwarded).copied()) {
            return unexpected(arg);
        }
        let misplaced = self.forwarded().iter().find(|arg| among(arg, ONLY_CARGO))?;
        let name = misplaced.trim_start_matches('-');
        Some(format!(
            "error: Unrecognized option: '{name}'; options for cargo go before `--`"
        ))
    }
}
