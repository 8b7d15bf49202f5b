use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use k8s_openapi::api::core::v1::Secret;
use kube::api::{ObjectMeta, PostParams};
use papo_service::{Failure, Settings, keys};

use crate::connection::Target;
use crate::stop::{Ending, Stop};
use crate::{cluster, rotation};

/// Creates the Secret with the keys of an installation if there is none, or replaces the keys
///
/// It contains the files that `papo keys` creates. The chart runs this command.
///
/// With --rotate it replaces the keys and restarts the pods one after another, while people talk. The old keys are
/// refused after the next rotation. If keys were stolen, rotate three times.
///
/// Exit codes: 0 done, 2 failed, 3 a pod is not ready, 4 refused, 64 usage, 78 configuration or rights.
#[derive(clap::Parser)]
#[command(name = "drill keys", version)]
struct KeySettings {
    /// Name of the Secret
    #[arg(value_name = "SECRET")]
    secret: String,
    /// Replace the keys, and restart the pods that use them
    #[arg(long)]
    rotate: bool,
    /// Create the Secret that Papo shares with the server for calls, instead of the keys
    #[arg(long, conflicts_with = "rotate")]
    for_calls: bool,
    /// How long the restart may take
    #[arg(long, value_name = "TIME", default_value = "30m", value_parser = papo_service::duration)]
    patience: Duration,
    #[command(flatten)]
    target: Target,
}

impl Settings for KeySettings {}

pub(super) fn run(arguments: Vec<OsString>) -> ExitCode {
    super::tool(arguments, async |settings: KeySettings| {
        let KeySettings { secret, rotate, for_calls, patience, target } = settings;
        let connection = target.connect().await?;
        if rotate {
            let release = cluster::release(&connection, target.release.as_deref()).await?;
            rotation::rotate(&connection, &release, &secret, patience).await?;
            return Ok(Ending::Pass);
        }
        let files = generate(for_calls).map_err(|failure| Stop::Config(failure.to_string()))?;
        // No label names the release: Argo CD would take the Secret for a part of it, and delete it.
        let labels = Some([("app.kubernetes.io/name".to_owned(), "papo".to_owned())].into());
        let made = Secret {
            metadata: ObjectMeta { name: Some(secret.clone()), labels, ..ObjectMeta::default() },
            string_data: Some(files.into_iter().map(|(name, text)| (name.to_owned(), text)).collect()),
            ..Secret::default()
        };
        match connection.api::<Secret>().create(&PostParams::default(), &made).await {
            Ok(_) if for_calls => println!("created Secret {secret} for calls"),
            Ok(_) => println!(
                "created Secret {secret} with new keys. Pods that still run with earlier keys refuse them: \
                 `drill status` names those pods"
            ),
            Err(kube::Error::Api(status)) if status.code == 409 => println!("Secret {secret} exists"),
            Err(error) => return Err(error.into()),
        }
        Ok(Ending::Pass)
    })
}

/// Returns the names and the texts of a new Secret's files.
fn generate(for_calls: bool) -> Result<Vec<(&'static str, String)>, Failure> {
    if for_calls {
        return Ok(vec![("secret", papo_livekit::Secret::generate()?.expose().to_owned())]);
    }
    Ok(keys::generate()?.into())
}
