//! Creates a workspace, installs exercises in it, and configures it for cargo, Go, Python and
//! editors.
//!
//! An exercise is installed if it has base copies, so one that was never installed differs from one
//! that was deleted. Whatever opens an exercise calls [`install_version`], and [`install_roadmap`] adds
//! what the learner's choices require. Installed files are renamed into place, and aren't synced.

mod assistants;
mod cargo;
mod config_files;
mod go_module;
mod init;
mod install;
mod python_kit;
mod readmes;
mod roadmap;
mod settings;
mod source_clone;
mod start_task;

pub use cargo::CargoPackages;
pub use cargo::packages::{needs_registry, package_of};
pub use go_module::GO_KIT;
pub use init::{Created, Extent, InitOptions, check_new_dir, init};
pub use install::{install_version, installed_exercise, open_version};
pub use roadmap::{RoadmapInstallation, install_roadmap, refresh_roadmap};
pub use settings::{AutoOpen, Settings, create_settings, read_settings};
pub use source_clone::SourceClone;
pub use start_task::{add_start_task, has_start_script, record_start_command};

pub(crate) use cargo::packages::{Package, features_of, read_manifest};
pub(crate) use cargo::{OldPackages, manifests, write_manifest};
pub(crate) use config_files::{ConfigChange, config_files, plan_config_file, write_config_file};
pub(crate) use go_module::install_go_module;
pub(crate) use install::{
    add_languages, add_project, install, install_selected_versions, install_shared_files,
};
pub(crate) use python_kit::install_python_kit;
pub(crate) use readmes::{add_readme, install_topic_readmes};
pub(crate) use source_clone::stubs;
