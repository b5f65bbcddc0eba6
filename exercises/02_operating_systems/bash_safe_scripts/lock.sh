# The lock is a directory, because only one of several concurrent calls to mkdir can succeed.
# The tests replace these functions with ones that record their calls.

acquire_lock() {
    mkdir job.lock && echo 'lock acquired' >&2
}

release_lock() {
    rmdir job.lock && echo 'lock released' >&2
}
