//! The fields of an [`Exercise`], and of each type in it, in the order that the cache stores them.

use super::encoding::{Encoding, enums, structs};
use crate::causes::Causes;
use crate::exercise::EquivalentMutant;
use crate::project::Shortcut;
use crate::{
    Complexity, ContainerCheck, Difficulty, Exercise, ExerciseKind, ExerciseLimits, Hint,
    HttpCheck, LabServer, Language, Part, Parts, ProjectTests, RealCheck, Runner, Stage,
    TerraformPlan, Ticket, Utility,
};

structs! {
    Exercise {
        name, topic_index, group_index, topic_dir, title, difficulty, minutes, concepts, companies,
        covers, prerequisites, kind, files, given, data, features, hints, hint_steps, rules, parts,
        former_parts, teaches_errors, limits, isolate, varies, since_revision, is_repair, aliases,
        other_titles, equivalent_mutants, complexity, real, servers, programs, language,
        has_subdirectory, other_versions
    }
    Causes { names, selected }
    Complexity { time, space, variables, also_time, also_space }
    ContainerCheck { manifest, port, env, tmpfs, health, requests, in_flight }
    EquivalentMutant { mutant, reason }
    ExerciseLimits { seconds, memory_mb }
    Hint { text, parts, by_language }
    HttpCheck { method, path, headers, body, status, expect, save }
    Part { title, minutes, goal, try_it, steps, sections, tests }
    Parts { 0 }
    ProjectTests { project, learner_tests, previous_version, previous_version_tests }
    Shortcut { name, does }
    Stage { tests, side, optional, shortcut }
    TerraformPlan { workspace, var_file, variables }
    Ticket { tests, after, language }
}

enums! {
    Difficulty { 0 => Easy, 1 => Medium, 2 => Hard }
    ExerciseKind {
        0 => Code(runner),
        1 => Files,
        2 => Incident(causes),
        3 => Stage(stage),
        4 => Ticket(ticket)
    }
    LabServer { 0 => Postgres, 1 => PostgresReplica, 2 => Redis, 3 => Rabbitmq }
    RealCheck {
        0 => GithubActions { file },
        1 => GitlabCi {},
        2 => Dockerfile {},
        3 => Compose { variables },
        4 => PrometheusRules { file, tests },
        5 => Kubernetes {},
        6 => Terraform { modules, plans },
        7 => Redis {},
        8 => Aws {},
        9 => Container(check)
    }
    Runner { 0 => Rust, 1 => Python, 2 => Go }
    Utility { 0 => Bash, 1 => Curl, 2 => Jq, 3 => Lsof, 4 => Ps }
}

impl Encoding for Language {
    fn encode(&self, output: &mut Vec<u8>) {
        self.name().to_string().encode(output);
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        Some(Self::from_name(&String::decode(input)?))
    }
}
