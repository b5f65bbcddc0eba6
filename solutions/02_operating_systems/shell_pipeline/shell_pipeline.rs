#[cfg(target_os = "linux")]
mod process;
#[cfg(all(test, target_os = "linux"))]
mod sandbox;

pub fn pipeline_status(statuses: &[u8], pipefail: bool) -> u8 {
    let mut from_last = statuses.iter().copied().rev();
    let status = if pipefail {
        from_last.find(|&status| status != 0)
    } else {
        from_last.next()
    };
    status.unwrap_or(0)
}

// The calls you need:
//
// ```text
// io::pipe()                       (reader, writer): close-on-exec, closed when dropped
// spawn(argv, || { ... })          forks, runs the closure in the child, and calls exec
// libc::dup2(fd, 0)                makes stdin a copy of `fd` that stays open across exec
// libc::signal(libc::SIGPIPE, libc::SIG_DFL)
// child.wait()                     reaps the child and returns its status
// ```
#[cfg(target_os = "linux")]
pub mod linux {
    use super::process::{Child, spawn};
    use std::io::{self, PipeReader, Read, Write};
    use std::os::fd::AsRawFd;

    #[derive(Debug, PartialEq, Eq)]
    pub struct Output {
        pub stdout: Vec<u8>,
        pub statuses: Vec<u8>,
    }

    /// Starts the stages and returns the pipe that carries the last one's output.
    fn start(
        stages: &[&[&str]],
        mut stdin: PipeReader,
        children: &mut Vec<Child>,
    ) -> io::Result<PipeReader> {
        for argv in stages {
            let (reader, stdout) = io::pipe()?;
            // SAFETY: both descriptors are open, and these calls affect only the child.
            children.push(spawn(argv, || unsafe {
                libc::dup2(stdin.as_raw_fd(), libc::STDIN_FILENO);
                libc::dup2(stdout.as_raw_fd(), libc::STDOUT_FILENO);
                libc::signal(libc::SIGPIPE, libc::SIG_DFL);
            })?);

            // The parent's copies of this stage's pipe ends are closed as they drop: the old
            // `stdin` here, and `stdout` at the end of the iteration. An open write end would
            // prevent EOF, and an open read end would prevent SIGPIPE.
            stdin = reader;
        }
        Ok(stdin)
    }

    fn feed(mut pipe: io::PipeWriter, input: &[u8]) -> io::Result<()> {
        match pipe.write_all(input) {
            // The first stage doesn't have to read all of its input.
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
            result => result,
        }
    }

    /// Each stage is a program's name followed by its arguments.
    pub fn run_pipeline(stages: &[&[&str]], input: &[u8]) -> io::Result<Output> {
        let (reader, writer) = io::pipe()?;
        let (mut children, mut stdout) = (Vec::new(), Vec::new());

        // The closure owns `writer`, so the stages see EOF even if `start` fails.
        let result = start(stages, reader, &mut children).and_then(|mut last_stdout| {
            std::thread::scope(|scope| {
                // Write and read at the same time. Otherwise, the pipes fill up and everyone
                // deadlocks.
                let feeder = scope.spawn(|| feed(writer, input));
                last_stdout.read_to_end(&mut stdout)?;
                feeder.join().expect("`feed` doesn't panic")
            })
        });

        // Reap the stages even after an error, so that none is left as a zombie.
        let statuses = children.into_iter().map(Child::wait).collect();
        result?;
        Ok(Output { stdout, statuses })
    }
}

#[cfg(test)]
mod tests;
