//! The `terraform` and `tofu` commands that a script or the learner's terminal gets.
//!
//! A script can write files of its own, so each command has to be screened when it runs. The wrapper
//! sends it to a thread of the tests, which responds with the shell code that runs or refuses it.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::thread;

use bash_runner::quote;
use tool_runner::Tool;

use crate::screen::{CommandScreen, FLAGS};

/// Sends two lists, each after its length: the `TF_*` variables and the arguments. This is bash.
const CLIENT: &str = r#"exec 3<>"/dev/tcp/127.0.0.1/$0" || exit
variables=()
for name in "${!TF_@}"; do variables+=("$name=${!name}"); done
printf '%s\0' "${#variables[@]}" "${variables[@]}" "$#" "$@" >&3
cat <&3"#;

/// Returns the wrappers for the commands in `dir`. `configure` sets up a tool's environment, and
/// `prepare` is called with each subcommand before it is screened. Its error refuses the command.
pub(crate) fn wrappers(
    program: &str,
    dir: &Path,
    configure: impl Fn(Tool) -> Tool,
    prepare: impl Fn(&str) -> Result<(), String> + Send + 'static,
) -> [Tool; 2] {
    let listener =
        TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("the tests can listen on loopback");
    let address = listener.local_addr().expect("a listener has an address");

    let mut screen = CommandScreen::new(dir);
    let program = program.to_string();
    thread::spawn(move || {
        for client in listener.incoming().flatten() {
            respond(&client, &mut screen, &program, &prepare).ok();
        }
    });

    // The learner's own directory could be a real project, so the wrapper always leaves it.
    let guard = format!(
        r#"response=$(bash -c {} {} "$@" </dev/null)
[ -n "$response" ] || refuse "the lab has stopped"
cd {} || exit
eval "$response""#,
        quote(CLIENT),
        address.port(),
        quote(&dir.to_string_lossy()),
    );
    let flags = FLAGS.split_whitespace();
    let flags = String::from_iter(flags.map(|flag| format!("-{flag} --{flag} ")));

    // The program is `env`, so that the response can pass on the script's variables.
    ["terraform", "tofu"].map(|name| {
        configure(Tool::new(name, "/usr/bin/env"))
            .allow_flags(&flags)
            .guard(&guard)
    })
}

fn respond(
    mut client: &TcpStream,
    screen: &mut CommandScreen,
    program: &str,
    prepare: &dyn Fn(&str) -> Result<(), String>,
) -> io::Result<()> {
    let mut reader = BufReader::new(client);
    let variables = read_list(&mut reader)?;
    let args = read_list(&mut reader)?;

    let subcommand = args.first().map_or("", String::as_str);
    let code = match prepare(subcommand).and_then(|()| screen.screen(&variables, &args)) {
        Ok(args) => {
            let words = [variables, vec![program.into()], args].concat();
            let words = Vec::from_iter(words.iter().map(|word| quote(word)));
            format!("set -- {}", words.join(" "))
        }
        Err(reason) => format!("refuse {}", quote(&reason)),
    };
    client.write_all(code.as_bytes())
}

fn read_list(reader: &mut impl BufRead) -> io::Result<Vec<String>> {
    let mut words = reader.split(0).map(|word| {
        let word = word?;
        String::from_utf8(word).map_err(io::Error::other)
    });

    let length = words.next().ok_or(io::ErrorKind::UnexpectedEof)??;
    let length = length.parse().map_err(io::Error::other)?;
    words.take(length).collect()
}
