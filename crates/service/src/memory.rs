//! How much memory this process may use.

use std::path::Path;
use std::sync::OnceLock;

const CGROUPS: &str = "/sys/fs/cgroup";
/// Stands for the machine's memory where the system does not tell it.
const USUAL_MACHINE: u64 = 4 << 30;

static LIMIT: OnceLock<u64> = OnceLock::new();

/// The bytes that this process may use: `--memory-limit`, or else the limit of its container, or else a quarter of the
/// machine's memory, which it shares with the other services.
pub fn memory_limit() -> u64 {
    *LIMIT.get_or_init(|| found(|path| std::fs::read_to_string(path).ok()))
}

pub(crate) fn configure(limit: Option<u64>) {
    if let Some(limit) = limit {
        LIMIT.get_or_init(|| limit);
    }
}

/// Parses a number of bytes, as people and Kubernetes write it.
///
/// # Errors
/// The end of a sentence about the text.
pub fn size(text: &str) -> Result<u64, String> {
    let size = text.parse::<bytesize::ByteSize>();
    size.map(|size| size.as_u64()).map_err(|_| "is not a size, such as 100MiB, 2Gi or 5GB".to_owned())
}

fn found(read: impl Fn(&Path) -> Option<String>) -> u64 {
    let value = |file: &str, prefix: &str| {
        Some(read(Path::new(file))?.lines().find_map(|line| line.strip_prefix(prefix))?.trim().to_owned())
    };
    let kibibytes = value("/proc/meminfo", "MemTotal:").and_then(|it| it.strip_suffix(" kB")?.parse().ok());
    let machine = kibibytes.map_or(USUAL_MACHINE, |kibibytes: u64| kibibytes * 1024);
    let own = value("/proc/self/cgroup", "0::/").unwrap_or_default();
    let version_2 =
        Path::new(&own).ancestors().map(|group| Path::new(CGROUPS).join(group).join("memory.max"));
    let files = version_2.chain([Path::new(CGROUPS).join("memory/memory.limit_in_bytes")]);
    // No limit is written as `max`, or as a huge number.
    let limits = files.filter_map(|file| read(&file)?.trim().parse().ok());
    limits.filter(|limit| *limit < machine).min().unwrap_or(machine / 4)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn limit_with(files: &[(&str, &str)]) -> u64 {
        let machine = [("/proc/meminfo", "MemTotal:    8000 kB\n"), ("/proc/self/cgroup", "0::/a/b\n")];
        let all = [files, &machine].concat();
        found(|path| all.iter().find(|(name, _)| Path::new(name) == path).map(|(_, text)| (*text).to_owned()))
    }

    #[test]
    fn the_lowest_limit_of_any_group_counts_and_else_a_part_of_the_machine() {
        let (own, parent) = ("/sys/fs/cgroup/a/b/memory.max", "/sys/fs/cgroup/a/memory.max");
        let version_1 = "/sys/fs/cgroup/memory/memory.limit_in_bytes";
        assert_eq!(limit_with(&[(own, "7000000\n"), (parent, "5000000\n")]), 5_000_000);
        assert_eq!(limit_with(&[(version_1, "6000000\n")]), 6_000_000);
        assert_eq!(limit_with(&[(own, "max\n"), (version_1, "9223372036854771712\n")]), 2_048_000);
    }
}
