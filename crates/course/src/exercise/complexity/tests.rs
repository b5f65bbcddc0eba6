use super::*;

fn table(time: &str, variables: &str) -> Complexity {
    Complexity {
        time: time.into(),
        space: "O(1)".into(),
        variables: variables.into(),
        also_time: Vec::new(),
        also_space: vec!["O(log 2)".into()],
    }
}

fn check(reference: &str, answer: &str) -> Result<bool, NotationError> {
    table(reference, "n, m, k and h are sizes").check(Resource::Time, answer)
}

#[test]
fn equivalent_spellings_are_accepted() {
    let cases: &[(&str, &[&str])] = &[
        ("O(1)", &["1", "constant", "Constant time", "O(26)", "o(1)"]),
        ("O(n)", &["N", "linear", "O(2n)", "Θ(n)", "O(n) amortized."]),
        ("O(n)", &["O(n + log n)", "O(n-1)", "O(n/2)", "O(n) + O(1)"]),
        ("O(n log n)", &["n log n", "O(N*logN)", "nlogn", "n·lg(n)"]),
        ("O(n log n)", &["n log2(n)", "n + n log n", "log(n) * n"]),
        ("O(n²)", &["O(n^2)", "n²", "n**2", "n*n", "n2", "quadratic"]),
        ("O(n²)", &["n squared", "n(n+1)/2", "n^2 + n log n"]),
        ("O(nm)", &["m*n", "O(m n)", "m x n", "M×N", "mn + n"]),
        ("O(n + m)", &["m+n", "max(n, m)", "linear", "O(n) + O(m)"]),
        ("O((n + m) log n)", &["n log n + m log n"]),
        ("O(m log n)", &["O(E log V)", "|E| log |V|"]),
        ("O(log(min(n, m)))", &["log min(m,n)"]),
        ("O(log(n + m))", &["log n + log m", "log(nm)"]),
        ("O(n 2^n)", &["2^n * n", "n·2ⁿ"]),
        ("O(4^n / √n)", &["4^n/sqrt(n)", "2^(2n) / n^0.5"]),
        ("O(n · n!)", &["n! * n"]),
        ("O(log² n)", &["log(n)^2", "log n * log n"]),
    ];
    for (reference, answers) in cases {
        for answer in *answers {
            assert_eq!(check(reference, answer), Ok(true), "{answer} = {reference}");
        }
    }
}

#[test]
fn a_different_growth_rate_is_wrong() {
    for (reference, answer) in [
        ("O(n)", "O(1)"),
        ("O(n)", "n log n"),
        ("O(h)", "linear"),
        ("O(n + m)", "O(n)"),
        ("O(n + m)", "O(n m)"),
        ("O(n + m)", "linearithmic"),
        ("O(n log k)", "n log n"),
        ("O(log n)", "log log n"),
        ("O(min(n, m))", "max(n, m)"),
        ("O(2^n)", "3^n"),
        ("O(2^n)", "2^(n/2)"),
        ("O(n 2^n)", "2^n"),
        ("O(n^(k/m))", "n^k"),
    ] {
        assert_eq!(check(reference, answer), Ok(false), "{answer} {reference}");
    }
}

#[test]
fn n_stands_for_the_only_variable_unless_it_is_defined() {
    let table = table("O(log x)", "x is the input");
    assert_eq!(table.check(Resource::Time, "logarithmic"), Ok(true));
    assert_eq!(table.check(Resource::Time, "O(n)"), Ok(false));
}

#[test]
fn unreadable_answers_are_errors() {
    for answer in ["", "O(", "n +", "n)", "1.2.3", "?", "1/(n+m)"] {
        assert_eq!(
            check("O(n)", answer),
            Err(NotationError::Syntax),
            "{answer}"
        );
    }
    assert_eq!(check("n", "V+E"), Err(NotationError::UnknownVariable('v')));
    assert_eq!(check("n", &"(".repeat(61)), Err(NotationError::TooLong));
    assert_eq!(check("n", "n^9^9^9^9 * n^9^9^9^9"), Ok(false));
    assert_eq!(table("O(n", "n is the size").errors().len(), 1);
}

#[test]
fn a_graph_can_be_described_with_either_pair_of_letters() {
    let graph = table(
        "O(V + E)",
        "V is the number of nodes and E the number of edges",
    );
    assert_eq!(graph.check(Resource::Time, "O(n + m)"), Ok(true));
    assert_eq!(graph.check(Resource::Time, "O(m log n)"), Ok(false));
}
