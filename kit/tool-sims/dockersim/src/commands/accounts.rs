//! The commands that add and change users and groups. `adduser` and `addgroup` are different
//! programs on Debian and in BusyBox, with different options.

use shellsim::among;

use super::Args;
use super::options::Syntax;
use super::packages::Distribution::Debian;
use super::users::{self, GROUP, PASSWD, field, id};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{File, User};
use crate::path;
use crate::shell::Shell;

const USERADD: Syntax = Syntax {
    command: "useradd",
    valued: "-b --base-dir -c --comment -d --home-dir -e --expiredate -f --inactive -g --gid -G \
        --groups -k --skel -K --key -p --password -s --shell -u --uid",
    plain: "--badname -l --no-log-init -m --create-home -M --no-create-home -N --no-user-group -o \
        --non-unique -r --system -U --user-group",
    advice: "Its options differ from adduser's, as in `useradd --system --uid 10001 NAME`",
};

const GROUPADD: Syntax = Syntax {
    command: "groupadd",
    valued: "-g --gid -K --key -p --password -U --users",
    plain: "-f --force -o --non-unique -r --system",
    advice: "Its options differ from addgroup's, as in `groupadd --system --gid 10001 NAME`",
};

const USERMOD: Syntax = Syntax {
    command: "usermod",
    valued: "-c --comment -d --home -e --expiredate -f --inactive -g --gid -G --groups -l --login \
        -p --password -s --shell -u --uid",
    plain: "-a --append -b --badname -L --lock -m --move-home -o --non-unique -r --remove -U --unlock",
    advice: "To change a user's ID, run `usermod --uid 10001 NAME`",
};

const GROUPMOD: Syntax = Syntax {
    command: "groupmod",
    valued: "-g --gid -n --new-name -p --password -U --users",
    plain: "-a --append -o --non-unique",
    advice: "To change a group's ID, run `groupmod --gid 10001 NAME`",
};

const DEBIAN_ADDUSER: Syntax = Syntax {
    command: "adduser",
    valued: "--comment --conf --firstgid --firstuid --gecos --gid --home --ingroup --lastgid \
        --lastuid --shell --uid",
    plain: "--add-extra-groups --allow-all-names --allow-bad-names --debug --disabled-login \
        --disabled-password --force-badname --group --help --no-create-home --quiet --system --verbose",
    advice: "Options such as -D, -S and -G are Alpine's. On Debian, use `adduser --system --uid 10001 NAME`",
};

const DEBIAN_ADDGROUP: Syntax = Syntax {
    command: "addgroup",
    advice: "The options -S and -g are Alpine's. On Debian, use `addgroup --system --gid 10001 NAME`",
    ..DEBIAN_ADDUSER
};

const BUSYBOX_ADDUSER: Syntax = Syntax {
    command: "adduser",
    valued: "-h --home -g --gecos -s --shell -G --ingroup -u --uid -k --skel",
    plain: "-D --disabled-password --empty-password -S --system -H --no-create-home",
    advice: "Alpine's adduser has other options than Debian's, as in `adduser -D -u 10001 -G GROUP NAME`",
};

const BUSYBOX_ADDGROUP: Syntax = Syntax {
    command: "addgroup",
    valued: "-g --gid",
    plain: "-S --system",
    advice: "Alpine's addgroup has other options than Debian's, as in `addgroup -S -g 10001 NAME`",
};

/// The options that some of these commands have in addition.
const UNSIMULATED: &str = "-R --root -P --prefix -Z --selinux-user -F --add-subids-for-system \
    --add-subuids --add-subgids --defaults --extrausers --logmsglevel --stderrmsglevel \
    --stdoutmsglevel";

const SYSTEM: &str = "-r -S --system";

pub(super) fn run(shell: &mut Shell, command: &str, words: &[&str]) -> Result {
    let mut options = words.iter().filter_map(|word| word.split('=').next());
    if let Some(option) = options.find(|option| among(option, UNSIMULATED)) {
        return unsupported(
            format!("the option `{option}` of `{command}`"),
            "Remove it.",
        );
    }

    let is_busybox = !Debian.is_base_of(&shell.files);
    let syntax = match command {
        "useradd" => USERADD,
        "groupadd" => GROUPADD,
        "usermod" => USERMOD,
        "groupmod" => GROUPMOD,
        "adduser" if is_busybox => BUSYBOX_ADDUSER,
        "adduser" => DEBIAN_ADDUSER,
        _ if is_busybox => BUSYBOX_ADDGROUP,
        _ => DEBIAN_ADDGROUP,
    };
    let args = syntax.parse(words)?;

    match (command, &args.operands[..]) {
        // This adds a supplementary group, which doesn't affect the simulation.
        ("adduser" | "addgroup", [user, group]) => {
            id(&shell.files, PASSWD, user)?;
            id(&shell.files, GROUP, group).map(drop)
        }
        ("usermod", [name]) => change_user(shell, &args, name),
        ("groupmod", [name]) => {
            let changes = [args.value("-n --new-name"), None, args.value("-g --gid")];
            change_entry(shell, GROUP, name, &changes)
        }
        ("groupadd" | "addgroup", [name]) => add_group(shell, command, &args, name),
        ("adduser", [name]) if args.has("--group") && !args.has(SYSTEM) => {
            add_group(shell, command, &args, name)
        }
        ("adduser", [_])
            if is_busybox && !args.has("-D --disabled-password --empty-password -S --system") =>
        {
            refused("adduser: asks for a password, but a build is not interactive, so pass -D")
        }
        (_, [name]) => add_user(shell, command, &args, name),
        (_, names) => refused(format!("{command}: expected one name, got {names:?}")),
    }
}

/// Returns the ID that `option` asks for, or else a free one.
fn new_id(shell: &Shell, list: &str, args: &Args, option: &str) -> Result<u32> {
    if let Some(number) = args.value(option) {
        return number
            .parse()
            .or_else(|_| refused(format!("invalid ID {number:?}: expected a number")));
    }

    let mut number = if args.has(SYSTEM) { 999 } else { 1000 };
    while field(&shell.files, list, &number.to_string(), 2).is_some() {
        number = if number < 1000 {
            number - 1
        } else {
            number + 1
        };
    }
    Ok(number)
}

fn add_group(shell: &mut Shell, command: &str, args: &Args, name: &str) -> Result {
    match field(&shell.files, GROUP, name, 2) {
        Some(_) if args.has("-f --force") => Ok(()),
        Some(_) => refused(format!("{command}: '{name}' already exists")),
        None => {
            let gid = new_id(shell, GROUP, args, "-g --gid")?;
            shell.write_text(GROUP, &format!("{name}:x:{gid}:\n"), true)
        }
    }
}

fn add_user(shell: &mut Shell, command: &str, args: &Args, name: &str) -> Result {
    if field(&shell.files, PASSWD, name, 2).is_some() {
        return refused(format!("{command}: '{name}' already exists"));
    }
    let uid = new_id(shell, PASSWD, args, "-u --uid")?;
    if field(&shell.files, PASSWD, &uid.to_string(), 2).is_some() && !args.has("-o --non-unique") {
        return refused(format!("{command}: the UID {uid} is already in use"));
    }
    let gid = primary_group(shell, command, args, name, uid)?;

    let home = args
        .value("-d -h --home --home-dir")
        .map_or(format!("/home/{name}"), |home| shell.path(home));
    if args.has("-m --create-home") || command == "adduser" && !args.has("-H --no-create-home") {
        let dir = File {
            owner: User { uid, gid },
            ..File::dir()
        };
        shell.files.put(&home, dir)?;
    }

    let entry = format!("{name}:x:{uid}:{gid}::{home}:/bin/sh\n");
    shell.write_text(PASSWD, &entry, true)
}

/// Returns the ID of a new user's group. By default, that is a new group with the user's name.
fn primary_group(
    shell: &mut Shell,
    command: &str,
    args: &Args,
    name: &str,
    uid: u32,
) -> Result<u32> {
    let (options, option) = match command {
        "useradd" => ("-g --gid", "--gid"),
        _ => ("-G --gid --ingroup", "--ingroup"),
    };
    if let Some(group) = args.value(options) {
        return existing_group(shell, command, group);
    }
    if args.has("-N --no-user-group") {
        return existing_group(shell, command, "users");
    }

    match field(&shell.files, GROUP, name, 2) {
        Some(gid) if command == "adduser" && args.has(SYSTEM) => Ok(gid),
        Some(_) => refused(format!(
            "{command}: the group '{name}' already exists. To add the user to it, pass \
             `{option} {name}`"
        )),
        None => {
            shell.write_text(GROUP, &format!("{name}:x:{uid}:\n"), true)?;
            Ok(uid)
        }
    }
}

fn existing_group(shell: &Shell, command: &str, group: &str) -> Result<u32> {
    match field(&shell.files, GROUP, group, 2) {
        Some(gid) => Ok(gid),
        None => {
            users::check_predefined(&shell.files, GROUP, group)?;
            refused(format!("{command}: group '{group}' does not exist"))
        }
    }
}

fn change_user(shell: &mut Shell, args: &Args, name: &str) -> Result {
    let old_uid = id(&shell.files, PASSWD, name)?;
    let home = users::home(&shell.files, old_uid);
    let gid = match args.value("-g --gid") {
        Some(group) => Some(existing_group(shell, "usermod", group)?.to_string()),
        None => None,
    };

    let changes = [
        args.value("-l --login"),
        None,
        args.value("-u --uid"),
        gid.as_deref(),
        None,
        args.value("-d --home"),
    ];
    change_entry(shell, PASSWD, name, &changes)?;

    // Only the files in the home directory follow the user to a new ID.
    if args.has("-u --uid") {
        let new_uid = new_id(shell, PASSWD, args, "-u --uid")?;
        for (path, file) in &mut shell.files.0 {
            if file.owner.uid == old_uid && path::below(&home, path).is_some() {
                file.owner.uid = new_uid;
            }
        }
    }

    if let Some(new_home) = args.value("-d --home")
        && args.has("-m --move-home")
        && home != "/"
    {
        let tree = shell.files.subtree(&home);
        shell.files.remove(&home);
        shell.files.graft(new_home, tree)?;
    }
    Ok(())
}

/// Replaces the columns of an entry for which `changes` has a value.
fn change_entry(shell: &mut Shell, list: &str, name: &str, changes: &[Option<&str>]) -> Result {
    id(&shell.files, list, name)?;

    let mut text = String::new();
    for line in shell.files.text(list).unwrap_or_default().lines() {
        let mut columns = Vec::from_iter(line.split(':'));
        if columns[0] == name {
            columns.resize(columns.len().max(changes.len()), "");
            for (column, change) in columns.iter_mut().zip(changes) {
                *column = change.unwrap_or(column);
            }
        }
        text += &(columns.join(":") + "\n");
    }
    shell.write_text(list, &text, false)
}
