//! The options of a drill.

use std::time::Duration;

use papo_verify::LoadSettings;

// The flags of `drill run`. (Not a doc comment: `clap` would use it as the program's description.)
#[derive(clap::Args, Clone, Debug)]
#[expect(missing_docs, reason = "the flags' own texts say it")]
pub struct Options {
    /// Run the drills, instead of only showing what they would do
    #[arg(long)]
    pub yes: bool,
    /// Duration of faults that do not end by themselves
    #[arg(long, value_name = "TIME", default_value = "10s", value_parser = papo_service::duration)]
    pub duration: Duration,
    /// How long the cluster may take to recover
    #[arg(long, value_name = "TIME", default_value = "3m", value_parser = papo_service::duration)]
    pub patience: Duration,
    /// Seed for random choices and for the load [default: random]
    #[arg(long, value_name = "NUMBER")]
    pub seed: Option<u64>,
    /// Messages per second of the load
    #[arg(long, value_name = "NUMBER", default_value = "100", value_parser = clap::value_parser!(u32).range(5..=100_000))]
    pub rate: u32,
    /// Files per second of the load, most of a few KiB; 0 for none
    #[arg(long, value_name = "NUMBER", default_value = "2", value_parser = clap::value_parser!(u32).range(0..=100))]
    pub files: u32,
    /// The longest that a client may wait [default: 1s, plus the client's own delays]
    #[arg(long, value_name = "TIME", value_parser = papo_service::duration)]
    pub pause: Option<Duration>,
    /// How soon there must be a new coordinator
    #[arg(long, value_name = "TIME", default_value = "1s", value_parser = papo_service::duration)]
    pub coordinator: Duration,
    /// Allow drills that stop a majority of the servidores
    #[arg(long)]
    pub allow_majority_loss: bool,
    /// Allow `cluster-loss` and the negative control, which lose messages, including those of real users
    #[arg(long)]
    pub allow_message_loss: bool,
    /// The maximum that `disk-full` may write, in MiB
    #[arg(long, value_name = "MIB", default_value_t = 1024)]
    pub max_fill: u64,
    /// Command that switches a node off; {node} is replaced by its name, as in `virsh destroy {node}`
    #[arg(long, value_name = "COMMAND")]
    pub node_off: Option<String>,
    /// Command that switches it on again
    #[arg(long, value_name = "COMMAND")]
    pub node_on: Option<String>,
}

impl Options {
    /// The settings of the load.
    pub fn load(&self) -> LoadSettings {
        LoadSettings {
            seed: self.seed(),
            rate: self.rate.into(),
            files: self.files.into(),
            ..LoadSettings::default()
        }
    }

    /// The seed for random choices.
    pub fn seed(&self) -> u64 {
        self.seed.unwrap_or_default()
    }

    /// The longest pause allowed by promise P7: one second, plus the client's interval between requests and its delay
    /// before a retry.
    pub fn longest_pause(&self) -> Duration {
        let load = self.load();
        self.pause.unwrap_or_else(|| Duration::from_secs(1) + load.period() + load.retry)
    }
}
