//! A Windows job object, which groups a program with all of its descendants so that they can be
//! measured and killed together.

use std::os::windows::io::{AsRawHandle as _, HandleOrNull, OwnedHandle};
use std::process::Child;
use std::time::Duration;
use std::{io, ptr};

use windows_sys::Win32::Foundation::{HANDLE, NTSTATUS, RtlNtStatusToDosError};
use windows_sys::Win32::System::JobObjects::{
    AssignProcessToJobObject, CreateJobObjectW, JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION,
    JOB_OBJECT_LIMIT_JOB_MEMORY, JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE,
    JOBOBJECT_BASIC_ACCOUNTING_INFORMATION, JOBOBJECT_EXTENDED_LIMIT_INFORMATION,
    JobObjectBasicAccountingInformation, JobObjectBasicProcessIdList,
    JobObjectExtendedLimitInformation, QueryInformationJobObject, SetInformationJobObject,
    TerminateJobObject,
};
use windows_sys::Win32::System::ProcessStatus::{K32GetProcessMemoryInfo, PROCESS_MEMORY_COUNTERS};
use windows_sys::Win32::System::SystemInformation::{GlobalMemoryStatusEx, MEMORYSTATUSEX};
use windows_sys::Win32::System::Threading::{OpenProcess, PROCESS_QUERY_LIMITED_INFORMATION};

use crate::supervise::monitor::{Usage, UsageSource};

/// How many times its memory limit a job may commit. Windows counts memory as committed as soon as
/// it is allocated, but the limit applies to memory in use. So the kernel's limit is only a
/// backstop for when backlings can't take samples in time.
const COMMIT_FACTOR: u64 = 4;

/// The maximum number of processes whose memory is sampled.
const MAX_PROCESSES: usize = 1024;

// The documented way to resume a process needs a handle to its main thread. The standard library
// doesn't expose that handle, and finding it means listing every thread on the machine.
#[link(name = "ntdll", kind = "raw-dylib")]
unsafe extern "system" {
    fn NtResumeProcess(process: HANDLE) -> NTSTATUS;
}

/// `JOBOBJECT_BASIC_PROCESS_ID_LIST` with room for more than one ID.
#[repr(C)]
struct ProcessIdList {
    assigned: u32,
    listed: u32,
    ids: [usize; MAX_PROCESSES],
}

/// A job object. Windows kills its processes when it is dropped, or when backlings is killed.
pub(super) struct JobObject(OwnedHandle);

impl JobObject {
    /// Creates an empty job object for a program that may use `memory` bytes.
    pub(super) fn new(memory: Option<u64>) -> io::Result<Self> {
        // SAFETY: both arguments are optional, and the result is either null or a new handle.
        let handle =
            unsafe { HandleOrNull::from_raw_handle(CreateJobObjectW(ptr::null(), ptr::null())) };
        let job = Self(handle.try_into().map_err(|_| io::Error::last_os_error())?);

        let mut limits = JOBOBJECT_EXTENDED_LIMIT_INFORMATION::default();
        // The second flag stops a crash from opening an error dialog.
        limits.BasicLimitInformation.LimitFlags =
            JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
        let commit =
            memory.and_then(|bytes| usize::try_from(bytes.checked_mul(COMMIT_FACTOR)?).ok());
        if let Some(bytes) = commit {
            limits.BasicLimitInformation.LimitFlags |= JOB_OBJECT_LIMIT_JOB_MEMORY;
            limits.JobMemoryLimit = bytes;
        }

        // SAFETY: the pointer and the size describe the structure that this class expects.
        check(unsafe {
            SetInformationJobObject(
                job.0.as_raw_handle(),
                JobObjectExtendedLimitInformation,
                (&raw const limits).cast(),
                size(&limits),
            )
        })?;
        Ok(job)
    }

    /// Adds a process that was created suspended, and then resumes it. In this order, it can't
    /// start any processes outside the job.
    pub(super) fn add_and_resume(&self, child: &Child) -> io::Result<()> {
        // SAFETY: both handles are open.
        check(unsafe { AssignProcessToJobObject(self.0.as_raw_handle(), child.as_raw_handle()) })?;
        // SAFETY: the handle is open.
        let status = unsafe { NtResumeProcess(child.as_raw_handle()) };
        if status >= 0 {
            return Ok(());
        }
        // SAFETY: the call has no preconditions.
        let code = unsafe { RtlNtStatusToDosError(status) };
        Err(io::Error::from_raw_os_error(code.cast_signed()))
    }

    /// Starts killing every process in the job, without waiting for them to exit.
    pub(super) fn kill(&self) {
        // SAFETY: the handle is open.
        unsafe { TerminateJobObject(self.0.as_raw_handle(), 1) };
    }

    /// Returns the IDs of the processes that are still running.
    pub(super) fn processes(&self) -> Vec<u32> {
        let mut list = ProcessIdList {
            assigned: 0,
            listed: 0,
            ids: [0; MAX_PROCESSES],
        };
        // SAFETY: the pointer and the size describe the structure that this class expects. If the
        // call fails, the list is partial or empty.
        unsafe {
            QueryInformationJobObject(
                self.0.as_raw_handle(),
                JobObjectBasicProcessIdList,
                (&raw mut list).cast(),
                size(&list),
                ptr::null_mut(),
            );
        }

        let listed = list.ids.iter().take(list.listed as usize);
        listed.filter_map(|&id| id.try_into().ok()).collect()
    }

    /// Returns the CPU time of all processes that have ever been in the job.
    pub(super) fn cpu_time(&self) -> Duration {
        let mut totals = JOBOBJECT_BASIC_ACCOUNTING_INFORMATION::default();
        // SAFETY: the pointer and the size describe the structure that this class expects. If the
        // call fails, the totals stay zero.
        unsafe {
            QueryInformationJobObject(
                self.0.as_raw_handle(),
                JobObjectBasicAccountingInformation,
                (&raw mut totals).cast(),
                size(&totals),
                ptr::null_mut(),
            );
        }
        // The unit is 100 ns.
        Duration::from_nanos((totals.TotalUserTime + totals.TotalKernelTime).unsigned_abs() * 100)
    }
}

impl UsageSource for JobObject {
    fn usage(&self) -> Usage {
        Usage {
            memory: self.processes().into_iter().filter_map(memory_in_use).sum(),
            cpu: self.cpu_time(),
        }
    }

    fn available_memory(&self) -> Option<u64> {
        let mut status = MEMORYSTATUSEX::default();
        status.dwLength = size(&status);
        // SAFETY: the structure is valid for writes, and its length is set.
        check(unsafe { GlobalMemoryStatusEx(&raw mut status) }).ok()?;
        Some(status.ullAvailPhys)
    }
}

/// Estimates the private memory that a process uses, or returns `None` if it has exited.
fn memory_in_use(id: u32) -> Option<u64> {
    // SAFETY: the result is either null or a new handle.
    let process = unsafe {
        HandleOrNull::from_raw_handle(OpenProcess(PROCESS_QUERY_LIMITED_INFORMATION, 0, id))
    };
    let process = OwnedHandle::try_from(process).ok()?;
    let mut counters = PROCESS_MEMORY_COUNTERS::default();
    // SAFETY: the handle is open, and the pointer and the size describe `counters`.
    check(unsafe {
        K32GetProcessMemoryInfo(process.as_raw_handle(), &raw mut counters, size(&counters))
    })
    .ok()?;
    // Both overestimate: the working set includes mapped files, and the commit charge includes
    // pages that were never touched.
    Some(counters.WorkingSetSize.min(counters.PagefileUsage) as u64)
}

/// Returns the size of a structure in the type that Windows expects.
fn size<T>(_: &T) -> u32 {
    size_of::<T>() as u32
}

/// Converts the `BOOL` that a Windows function returned.
fn check(succeeded: i32) -> io::Result<()> {
    match succeeded {
        0 => Err(io::Error::last_os_error()),
        _ => Ok(()),
    }
}
