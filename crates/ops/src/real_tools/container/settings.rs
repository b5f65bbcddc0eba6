//! Works out how to start a container, from the image's own settings and the course's.

use std::collections::BTreeMap;

use backlings_course::ContainerCheck;

use super::image::ImageConfig;

/// What `run` needs to know, besides the image.
#[derive(Debug)]
pub(super) struct Settings {
    /// The port on which the service listens in the container.
    pub(super) port: u16,
    /// Where to mount a volume. It is `None` if the image names no data directory.
    pub(super) data_dir: Option<String>,
    /// The course's defaults for the variables that the image doesn't set.
    defaults: BTreeMap<String, String>,
    env: BTreeMap<String, String>,
    tmpfs: Vec<String>,
}

impl Settings {
    pub(super) fn new(image: &ImageConfig, check: &ContainerCheck) -> Self {
        let mut defaults = check.defaults.clone();
        defaults.retain(|name, _| image.variable(name).is_none());

        let data_dir = check.volume.as_ref().and_then(|name| image.variable(name));
        let data_dir = data_dir.map(|dir| absolute(dir, image));

        // The volume takes the place of a temporary directory at the same path.
        let mut tmpfs = check.tmpfs.clone();
        tmpfs.retain(|dir| Some(dir) != data_dir.as_ref());

        Self {
            port: image.port().unwrap_or(check.port),
            data_dir,
            defaults,
            env: check.env.clone(),
            tmpfs,
        }
    }

    /// Returns the options of `run` that publish the port, set the variables and mount `volume`.
    pub(super) fn run_options(&self, host_port: u16, volume: &str) -> Vec<String> {
        let port = self.port;
        let mut options = vec![
            format!("--publish=127.0.0.1:{host_port}:{port}"),
            format!("--env=PORT={port}"),
        ];
        for (name, value) in self.defaults.iter().chain(&self.env) {
            options.push(format!("--env={name}={value}"));
        }
        for dir in &self.tmpfs {
            options.push(format!("--tmpfs={dir}:mode=1777"));
        }
        if let Some(dir) = &self.data_dir {
            options.push(format!("--volume={volume}:{dir}"));
        }

        options
    }
}

fn absolute(dir: &str, image: &ImageConfig) -> String {
    let dir = dir.trim_end_matches('/');
    if dir.starts_with('/') {
        return dir.into();
    }

    let working_dir = image.working_dir.as_deref().unwrap_or_default();
    let working_dir = working_dir.trim_end_matches('/');
    format!("{working_dir}/{}", dir.trim_start_matches("./"))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::real_tools::container::conduit_check;

    fn options(image: Value) -> String {
        let image = serde_json::from_value(image).unwrap();
        let settings = Settings::new(&image, &conduit_check());
        settings.run_options(4000, "data").join(" ")
    }

    #[test]
    fn the_images_own_settings_are_not_overridden() {
        let options = options(json!({
            "Env": ["HOST=127.0.0.1", "PORT=3000", "DATA_DIR=/data"],
            "ExposedPorts": {"80/tcp": {}},
        }));

        assert!(options.starts_with("--publish=127.0.0.1:4000:3000 "));
        assert!(options.ends_with(" --volume=data:/data"), "{options}");
        assert!(!options.contains("HOST") && !options.contains("DATA_DIR"));
    }

    #[test]
    fn an_image_without_settings_gets_the_defaults_and_no_volume() {
        let options = options(json!({"Env": null, "ExposedPorts": null}));

        assert!(options.contains(":8080 --env=PORT=8080 --env=DATA_DIR=/mnt/data --env=HOST="));
        assert!(options.ends_with(" --tmpfs=/mnt/data:mode=1777"));
    }

    #[test]
    fn a_relative_data_directory_is_in_the_working_directory() {
        for (working_dir, mounted) in [("/app", "/app/db"), ("/", "/db"), ("", "/db")] {
            let options = options(json!({"Env": ["DATA_DIR=./db/"], "WorkingDir": working_dir}));
            assert!(options.ends_with(&format!("data:{mounted}")), "{options}");
        }
    }

    #[test]
    fn no_path_is_mounted_twice() {
        let options = options(json!({"Env": ["DATA_DIR=/mnt/data"]}));
        assert!(!options.contains("--tmpfs"), "{options}");
    }
}
