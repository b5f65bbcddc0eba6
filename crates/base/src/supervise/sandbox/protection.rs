//! The parts of the sandbox that a machine may lack, and how to get them.

/// A part of the [`Sandbox`](super::Sandbox) that depends on the machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protection {
    /// Landlock's rules on reading and writing files.
    Files,
    /// Landlock's rule on signals.
    Signals,
    /// A mount namespace that has only the allowed paths.
    Mounts,
    /// A network namespace.
    Network,
}

impl Protection {
    pub(super) const ALL: [Self; 4] = [Self::Files, Self::Signals, Self::Mounts, Self::Network];

    /// Says what a program could do without this protection.
    pub fn risk(self) -> &'static str {
        match self {
            Self::Files => "read and modify your files",
            Self::Signals => "send signals to your processes",
            Self::Mounts => {
                "change your files' permissions and times, and connect to Unix sockets such as \
                 Docker's"
            }
            Self::Network => "use the network",
        }
    }

    /// Says how to get this protection.
    pub fn remedy(self) -> &'static str {
        if !cfg!(target_os = "linux") {
            return "The sandbox needs Linux, so use a Linux machine or virtual machine.";
        }

        match self {
            Self::Files | Self::Signals => {
                "Use Linux 6.12 or later, with Landlock enabled. On Ubuntu 24.04, run \
                 `sudo apt install linux-generic-hwe-24.04` and reboot."
            }
            Self::Mounts | Self::Network => {
                "Allow user namespaces, which most containers deny. On Ubuntu 24.04, \
                 `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0` allows them until \
                 the next reboot."
            }
        }
    }
}
