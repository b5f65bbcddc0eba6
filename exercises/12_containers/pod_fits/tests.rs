use super::Reason::{Cpu, Memory, Taint};
use super::{Node, Pod, Reason, Resources, fits};
use counted::expect;

const GIB: u64 = 1 << 30;

#[test]
fn requests_may_fill_the_cpu_exactly() {
    check(&pod(4_000, 1), &node(&[]), Ok(()));
    check(&pod(4_001, 1), &node(&[]), Err(Cpu));
    let busy = node(&[(1_000, 1), (2_000, 1)]);
    check(&pod(1_000, 1), &busy, Ok(()));
    check(&pod(1_001, 1), &busy, Err(Cpu));
    check(&pod(0, 1), &node(&[(4_000, 1)]), Ok(()));
    check(&pod(1, 1), &node(&[(5_000, 1)]), Err(Cpu));
    check(&pod(0, 0), &node(&[(5_000, 1)]), Err(Cpu));
    check(&pod(1 << 32, 1), &node(&[]), Err(Cpu));
}

#[test]
fn requests_may_fill_the_memory_exactly() {
    check(&pod(1, 8 * GIB), &node(&[]), Ok(()));
    check(&pod(1, 8 * GIB + 1), &node(&[]), Err(Memory));
    let busy = node(&[(1, 5 * GIB), (1, GIB)]);
    check(&pod(1, 2 * GIB), &busy, Ok(()));
    check(&pod(1, 2 * GIB + 1), &busy, Err(Memory));
    check(&pod(1, 0), &node(&[(1, 8 * GIB)]), Ok(()));
    check(&pod(1, 1), &node(&[(1, 9 * GIB)]), Err(Memory));
    check(&pod(0, 0), &node(&[(1, 9 * GIB)]), Err(Memory));
}

#[test]
fn usage_above_requests_is_ignored() {
    let mut busy = node(&[(2_000, 4 * GIB)]);
    busy.pods[0].usage = busy.allocatable;
    check(&pod(2_000, 4 * GIB), &busy, Ok(()));
    for (cpu, memory) in [(0, 0), (1, 1)] {
        let mut new = pod(cpu, memory);
        (new.usage, new.limits) = (busy.allocatable, busy.allocatable);
        check(&new, &busy, Ok(()));
    }
    busy.pods[0].requests = Resources { cpu: 0, memory: 0 };
    check(&pod(4_000, 8 * GIB), &busy, Ok(()));
}

#[test]
fn the_smallest_and_the_largest_nodes_are_filled_exactly() {
    for size in [0, i64::MAX as u64] {
        let mut full = node(&[(size, size)]);
        full.allocatable = full.pods[0].requests;
        check(&pod(0, 0), &full, Ok(()));
        check(&pod(1, 0), &full, Err(Cpu));
        check(&pod(0, 1), &full, Err(Memory));
    }
}

#[test]
fn every_taint_must_be_tolerated() {
    for (taints, tolerations, expected) in [
        ("gpu", "", Err(Taint)),
        ("gpu", "gpu", Ok(())),
        ("", "gpu", Ok(())),
        ("gpu", "gpu2", Err(Taint)),
        ("gpu2", "gpu", Err(Taint)),
        ("gpu", "GPU", Err(Taint)),
        ("gpu", "egpu", Err(Taint)),
        ("egpu", "gpu", Err(Taint)),
        ("gpu", "*", Err(Taint)),
        ("gpu gpu", "gpu", Ok(())),
        ("gpu arm", "gpu", Err(Taint)),
        ("gpu arm", "arm arm", Err(Taint)),
        ("gpu arm", "arm old gpu", Ok(())),
    ] {
        let (mut pod, mut node) = (pod(1, 1), node(&[(1, 1)]));
        node.taints = words(taints);
        pod.tolerations = words(tolerations);
        check(&pod, &node, expected);
        // Other pods' tolerations don't matter.
        node.pods[0].tolerations = words(taints);
        check(&pod, &node, expected);
        node.pods.clear();
        check(&pod, &node, expected);
    }
    for (taint, toleration) in [
        ("gpu", ""),
        ("gpu", "gpu "),
        ("gpu=a", "gpu=b"),
        ("", "gpu"),
    ] {
        let (mut pod, mut node) = (pod(0, 0), node(&[]));
        node.taints.push(taint.into());
        pod.tolerations.push(toleration.into());
        check(&pod, &node, Err(Taint));
    }
}

#[test]
fn reports_the_first_violated_rule() {
    let mut node = node(&[(1_000, GIB), (1_000, GIB)]);
    node.taints = words("gpu");
    check(&pod(2_500, 9 * GIB), &node, Err(Cpu));
    check(&pod(2_500, 1), &node, Err(Cpu));
    check(&pod(1, 9 * GIB), &node, Err(Memory));
    node.pods = vec![pod(1, 9 * GIB), pod(4_000, 1)];
    check(&pod(1, 1), &node, Err(Cpu));
}

#[test]
fn chapter_example_fits_on_two_of_four_nodes() {
    for (size, taken, taints, expected) in [
        (4_000, 3_000, "", Err(Cpu)),
        (4_000, 1_000, "gpu", Err(Taint)),
        (4_000, 1_000, "", Ok(())),
        (8_000, 2_000, "", Ok(())),
    ] {
        let mut node = node(&[(taken, 1)]);
        node.allocatable.cpu = size;
        node.taints = words(taints);
        check(&pod(1_500, 1), &node, expected);
    }
}

fn words(text: &str) -> Vec<String> {
    text.split_whitespace().map(String::from).collect()
}

/// A pod with these requests. Its usage is a tenth of them, and its limits are twice as high.
fn pod(cpu: u64, memory: u64) -> Pod {
    Pod {
        requests: Resources { cpu, memory },
        limits: Resources {
            cpu: cpu.saturating_mul(2),
            memory: memory.saturating_mul(2),
        },
        usage: Resources {
            cpu: cpu / 10,
            memory: memory / 10,
        },
        tolerations: Vec::new(),
    }
}

/// A node with 4 CPUs and 8 GiB, running pods with these requests.
fn node(requests: &[(u64, u64)]) -> Node {
    Node {
        allocatable: Resources {
            cpu: 4_000,
            memory: 8 * GIB,
        },
        taints: Vec::new(),
        pods: requests
            .iter()
            .map(|&(cpu, memory)| pod(cpu, memory))
            .collect(),
    }
}

#[track_caller]
fn check(pod: &Pod, node: &Node, expected: Result<(), Reason>) {
    let taken: Vec<Resources> = node.pods.iter().map(|pod| pod.requests).collect();
    expect!(
        fits(pod, node),
        expected,
        "the node has {:?} and the taints {:?}\nits pods request {taken:?}\nthe new pod requests {:?} and tolerates {:?}",
        node.allocatable,
        node.taints,
        pod.requests,
        pod.tolerations
    );
}
