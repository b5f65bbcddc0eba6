//! Reads a process's signal handlers on macOS, whose `ps` doesn't show them.

use std::ptr;

/// The size of `struct kinfo_proc`, which the `libc` crate doesn't define.
const SIZE: usize = 648;

// These are the offsets of fields in its first member, `struct extern_proc` from `<sys/proc.h>`.
const P_PID: usize = 40;
const P_SIGIGNORE: usize = 232;
const P_SIGCATCH: usize = 236;

/// An ignored signal counts, because that is how a program receives one through kqueue.
pub(super) fn handled_signals(pid: u32) -> Option<u128> {
    let mut name = [
        libc::CTL_KERN,
        libc::KERN_PROC,
        libc::KERN_PROC_PID,
        pid.cast_signed(),
    ];
    let (mut info, mut size) = ([0_u32; SIZE / 4], SIZE);
    // SAFETY: `name` has 4 elements, and the kernel writes at most `size` bytes to `info`.
    let result = unsafe {
        let buffer = info.as_mut_ptr().cast();
        libc::sysctl(name.as_mut_ptr(), 4, buffer, &mut size, ptr::null_mut(), 0)
    };
    let field = |offset: usize| info[offset / 4];
    let is_as_expected = result == 0 && size == SIZE && field(P_PID) == pid;
    is_as_expected.then(|| (field(P_SIGCATCH) | field(P_SIGIGNORE)).into())
}
