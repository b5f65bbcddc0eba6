//! Reads the list of processes and their resource usage from macOS's libproc.

use std::mem::MaybeUninit;
use std::ptr;
use std::time::Duration;

use rustix::process::Pid;

use crate::supervise::monitor::Usage;

/// Returns the combined usage of `processes`, including the CPU time of their terminated children.
pub fn usage(processes: impl Iterator<Item = Pid>) -> Usage {
    let mut memory = 0;
    let mut ticks = 0;
    for process in processes.filter_map(resource_usage) {
        // Unlike the resident size, the footprint includes memory that macOS has compressed.
        memory += process.ri_phys_footprint;
        ticks += process.ri_user_time + process.ri_system_time;
        ticks += process.ri_child_user_time + process.ri_child_system_time;
    }
    Usage {
        memory,
        cpu: Duration::from_secs_f64(ticks as f64 / ticks_per_second() as f64),
    }
}

/// Returns the PIDs of all processes on the machine.
pub fn all_processes() -> Vec<libc::pid_t> {
    // SAFETY: with a null pointer, the call only returns the number of processes, plus a margin.
    let capacity = unsafe { libc::proc_listallpids(ptr::null_mut(), 0) };
    let mut pids: Vec<libc::pid_t> = vec![0; capacity.try_into().unwrap_or(0)];

    let bytes = size_of_val(pids.as_slice()) as libc::c_int;
    // SAFETY: the pointer and the size describe `pids`.
    let count = unsafe { libc::proc_listallpids(pids.as_mut_ptr().cast(), bytes) };
    pids.truncate(count.try_into().unwrap_or(0));
    pids
}

/// Returns `None` if the process is gone.
fn resource_usage(process: Pid) -> Option<libc::rusage_info_v2> {
    let pid = process.as_raw_pid();
    let mut info = MaybeUninit::<libc::rusage_info_v2>::zeroed();
    // SAFETY: the buffer has the type that this flavor expects, and zeroed memory is a valid value
    // of that type.
    unsafe {
        let status = libc::proc_pid_rusage(pid, libc::RUSAGE_INFO_V2, info.as_mut_ptr().cast());
        (status == 0).then(|| info.assume_init())
    }
}

/// Returns the frequency of the clock that libproc uses for CPU times: 1 GHz on Intel, and lower on
/// Apple silicon. `mach_timebase_info` would be wrong under Rosetta.
fn ticks_per_second() -> u64 {
    let mut frequency = 0_u64;
    let mut bytes = size_of_val(&frequency);
    // SAFETY: the name is a C string, and the pointer and the size describe `frequency`.
    unsafe {
        libc::sysctlbyname(
            c"hw.tbfrequency".as_ptr(),
            (&raw mut frequency).cast(),
            &raw mut bytes,
            ptr::null_mut(),
            0,
        );
    }
    match frequency {
        0 => 1_000_000_000,
        known => known,
    }
}
