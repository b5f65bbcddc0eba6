use super::channel::{Receiver, channel};
use super::{Job, fan_in, fan_out, ordered_map, run_all};
use std::sync::atomic::Ordering::SeqCst;
use turns::{Log, explore, same, settle, start};

/// Sends `0..count` and logs each value that is taken.
fn source(count: usize) -> (Receiver<usize>, Log) {
    let (tx, rx) = channel(0);
    let taken = Log::default();
    let log = taken.clone();
    start(move || {
        (0..count)
            .take_while(|n| tx.send(*n).is_ok())
            .for_each(|n| log.add(n))
    });
    (rx, taken)
}

/// Multiplies by ten and logs each call. Values below `slow` block until 99 is logged.
fn tenfold(log: &Log, slow: usize) -> impl Fn(usize) -> usize + use<> {
    let log = log.clone();
    move |n| {
        log.add(n);
        if n < slow {
            log.wait_for(99);
        }
        n * 10
    }
}

#[track_caller]
fn rest(output: Receiver<usize>) -> Vec<usize> {
    start(move || output.collect()).result("reading until the output closes")
}

#[test]
fn idle_worker_takes_the_next_value() {
    explore(6, "fan_out of 0..6 to three workers", || {
        let (input, taken) = source(6);
        let log = Log::default();
        let outputs = fan_out(input, 3, tenfold(&log, 3));
        settle();
        same("concurrent calls to f", log.sorted(), [0, 1, 2]);
        log.add(99);
        settle();
        same(
            "values taken while no output is being read",
            taken.all().len(),
            3,
        );
        let got: Vec<_> = outputs.into_iter().map(rest).collect();
        same(
            "values in each output, read sequentially",
            Vec::from_iter(got.iter().map(Vec::len)),
            [4, 1, 1],
        );
        let mut got = got.concat();
        got.sort();
        same("the results", got, [0, 10, 20, 30, 40, 50]);
    });
    explore(3, "one of two outputs of fan_out is dropped", || {
        let mut outputs = fan_out(source(6).0, 2, tenfold(&Log::default(), 0));
        settle();
        outputs.pop();
        settle();
        same(
            "values (out of 6) in the other output",
            rest(outputs.remove(0)).len(),
            5,
        );
    });
    for workers in [1, 20] {
        explore(1, &format!("fan_out to {workers} workers"), move || {
            let (input, taken) = source(21);
            let outputs = fan_out(input, workers, tenfold(&Log::default(), 0));
            settle();
            same(
                "outputs, and values taken while no output is being read",
                [outputs.len(), taken.all().len()],
                [workers; 2],
            );
        });
    }
}

#[test]
fn idle_input_does_not_block_the_others() {
    for place in 0..2 {
        explore(4, "fan_in of 0..3 and an idle input", move || {
            let (tx, silent) = channel(1);
            let (input, taken) = source(3);
            let mut inputs = vec![input];
            inputs.insert(place, silent);
            let output = fan_in(inputs);
            settle();
            same(
                "values taken while no output is being read",
                taken.all().len(),
                1,
            );
            for n in 0..3 {
                settle();
                same("the next value", output.try_recv(), Ok(n));
            }
            settle();
            tx.send(7).ok();
            drop(tx);
            same("the idle input sends 7 and closes", rest(output), [7]);
        });
    }
    for count in [1, 3, 9] {
        explore(1, &format!("fan_in of {count} inputs"), move || {
            let (inputs, taken): (Vec<_>, Vec<_>) = (0..count).map(|_| source(2)).unzip();
            let output = fan_in(inputs);
            settle();
            same(
                "values taken while no output is being read",
                taken.iter().flat_map(Log::all).count(),
                count,
            );
            same("values forwarded", rest(output).len(), 2 * count);
        });
    }
}

#[test]
fn fan_in_of_no_inputs_closes_its_output() {
    explore(2, "nothing to do", || {
        same(
            "values from fan_in of no inputs",
            rest(fan_in(Vec::new())).len(),
            0,
        );
    });
}

#[test]
fn ordered_map_delivers_while_its_input_is_idle() {
    explore(2, "ordered_map of an input that goes idle", || {
        let (tx, input) = channel(1);
        let output = ordered_map(input, 2, 3, tenfold(&Log::default(), 0));
        for n in [2, 2, 1] {
            tx.send(n).ok();
            settle();
            same(
                "the result of the only value",
                output.try_recv(),
                Ok(n * 10),
            );
        }
    });
}

#[test]
fn output_closes_when_the_input_is_empty() {
    explore(2, "nothing to do", || {
        same(
            "values from ordered_map of an empty input",
            rest(ordered_map(source(0).0, 2, 2, tenfold(&Log::default(), 0))).len(),
            0,
        );
    });
}

#[test]
fn order_is_restored_within_the_window() {
    for (workers, window, slow, calls) in [
        (2, 3, 1, 3),
        (3, 1, 1, 1),
        (2, 4, 9, 2),
        (3, 3, 9, 3),
        (1, 5, 0, 5),
        (1, 1, 0, 1),
    ] {
        explore(
            3,
            &format!("ordered_map of 0..7 with {workers} workers and a window of {window}"),
            move || {
                let (input, taken) = source(7);
                let log = Log::default();
                let output = ordered_map(input, workers, window, tenfold(&log, slow));
                settle();
                same(
                    &format!(
                        "calls to f while the output is not being read and values below {slow} \
                         are slow"
                    ),
                    log.all().len(),
                    calls,
                );
                log.add(99);
                settle();
                same(
                    "values taken while no output is being read",
                    taken.all().len(),
                    window,
                );
                same("the first result", output.recv(), Some(0));
                settle();
                same(
                    "values taken after one was received",
                    taken.all().len(),
                    window + 1,
                );
                same("the other results", rest(output), [10, 20, 30, 40, 50, 60]);
            },
        );
    }
    for (workers, slow) in [(1, 0), (2, 1), (10, 10)] {
        explore(
            1,
            &format!("ordered_map of 0..10 with {workers} workers and a window of 12"),
            move || {
                let log = Log::default();
                let output = ordered_map(source(10).0, workers, 12, tenfold(&log, slow));
                settle();
                same(
                    &format!(
                        "calls to f while the output is not being read and values below {slow} \
                         are slow"
                    ),
                    log.all().len(),
                    10,
                );
                log.add(99);
                same(
                    "the results",
                    rest(output),
                    Vec::from_iter((0..10).map(|n| n * 10)),
                );
            },
        );
    }
}

fn leave_early(story: &str, build: fn(Receiver<usize>) -> Receiver<usize>) {
    for read in [0, 2] {
        explore(5, story, move || {
            let (input, taken) = source(20);
            let output = build(input);
            for _ in 0..read {
                output.recv();
            }
            if turns::seed() > 3 {
                settle();
            }
            drop(output);
            settle();
            assert!(
                taken.all().len() < 20,
                "the consumer stopped after {read} values: expected the source to be stopped, \
                 but all 20 were taken"
            );
        });
    }
}

#[test]
fn fan_out_and_fan_in_exit_when_the_consumer_stops() {
    leave_early("the consumer of fan_in stops early", |input| {
        fan_in(fan_out(input, 2, tenfold(&Log::default(), 0)))
    });
}

#[test]
fn ordered_map_exits_when_the_consumer_stops() {
    leave_early("the consumer of ordered_map stops early", |input| {
        ordered_map(input, 2, 3, tenfold(&Log::default(), 0))
    });
}

#[test]
fn first_error_stops_the_other_jobs_and_all_are_joined() {
    for order in [[0, 1, 2, 3], [3, 2, 1, 0]] {
        explore(
            3,
            "four jobs finish in sequence, and jobs 1 and 2 fail",
            move || {
                let (freed, stopped) = (Log::default(), Log::default());
                let jobs = order.map(|n| {
                    let (freed, stopped) = (freed.clone(), stopped.clone());
                    let job: Job<usize> = Box::new(move |stop| {
                        freed.wait_for(n);
                        if stop.load(SeqCst) {
                            stopped.add(n);
                        }
                        if n == 1 || n == 2 { Err(n) } else { Ok(()) }
                    });
                    job
                });
                let call = start(move || run_all(jobs.into()));
                for n in 0..4 {
                    call.waits("run_all while a job is running");
                    freed.add(n);
                }
                call.gives("run_all", Err(1));
                same("the jobs that saw stop", stopped.all(), [2, 3]);
                same("run_all of no jobs", run_all::<usize>(Vec::new()), Ok(()));
                same(
                    "run_all of a successful job",
                    run_all::<usize>(vec![Box::new(|_| Ok(()))]),
                    Ok(()),
                );
            },
        );
    }
}

#[test]
fn an_error_caused_by_stop_is_never_the_result() {
    explore(100, "job 1 fails, and job 2 fails if it sees stop", || {
        let follower: Job<usize> = Box::new(|stop| {
            if (0..3).any(|_| stop.load(SeqCst)) {
                Err(2)
            } else {
                Ok(())
            }
        });
        same(
            "run_all",
            run_all(vec![follower, Box::new(|_| Err(1))]),
            Err(1),
        );
    });
}

#[test]
fn every_job_runs_even_after_an_error() {
    explore(10, "ten jobs fail concurrently", || {
        let log = Log::default();
        let jobs = (0..10).map(|n| -> Job<usize> {
            let log = log.clone();
            Box::new(move |_| {
                log.add(n);
                Err(n)
            })
        });
        run_all(jobs.collect()).ok();
        same("jobs that ran", log.all().len(), 10);
    });
}

#[test]
fn many_jobs_run_concurrently() {
    explore(1, "70 blocked jobs", || {
        let (started, freed) = (Log::default(), Log::default());
        let jobs = Vec::from_iter((0..70).map(|n| -> Job<usize> {
            let (log, gate) = (started.clone(), freed.clone());
            Box::new(move |_| {
                log.add(n);
                gate.wait_for(0);
                Ok(())
            })
        }));
        start(move || run_all(jobs));
        settle();
        same("running jobs", started.all().len(), 70);
        freed.add(0);
    });
}
