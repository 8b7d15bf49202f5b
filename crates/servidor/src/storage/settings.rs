//! The limits for files, as an operator sets them.

use std::time::Duration;

use papo_protocol::FileLimits;
use papo_service::size;
use papo_store::DiskUsage;

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct FileSettings {
    /// The largest file that people can send; 0 turns files off
    #[arg(long, value_name = "SIZE", default_value = "100MiB", value_parser = size)]
    max_file_size: u64,

    /// How much the files of one account may take, including unfinished uploads; 0 is no limit
    #[arg(long, value_name = "SIZE", default_value = "10GiB", value_parser = size)]
    account_file_quota: u64,

    /// How much all files may take; 0 is no limit
    #[arg(long, value_name = "SIZE", default_value = "0", value_parser = size)]
    chat_file_quota: u64,

    #[command(flatten)]
    message_reserve: papo_service::MessageReserve,

    /// After this long without a new chunk, an upload that is in no message is erased
    #[arg(long, value_name = "TIME", default_value = "6h", value_parser = papo_service::duration)]
    pub(crate) upload_expiry: Duration,

    /// The address at which people open the web app. Links in mails, links to files and the setup link begin with it
    #[arg(long, value_name = "URL", value_parser = page_url)]
    page_url: Option<String>,
}

impl Default for FileSettings {
    fn default() -> Self {
        use clap::{Args, FromArgMatches};
        let defaults = Self::augment_args(clap::Command::new("defaults")).get_matches_from(["defaults"]);
        Self::from_arg_matches(&defaults).expect("the defaults are valid")
    }
}

impl FileSettings {
    pub(crate) fn limits(&self) -> FileLimits {
        let quota = |bytes| Some(bytes).filter(|bytes| *bytes > 0);
        FileLimits {
            file: Some(self.max_file_size),
            account: quota(self.account_file_quota),
            chat: quota(self.chat_file_quota),
        }
    }

    pub(crate) fn reserve(&self, disk: DiskUsage) -> u64 {
        self.message_reserve.of(disk.size)
    }

    pub(crate) fn page_url(&self) -> Option<&str> {
        self.page_url.as_deref()
    }
}

fn page_url(text: &str) -> Result<String, String> {
    let url = text.trim_end_matches('/');
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let is_plain = |rest: &str| rest.len() <= 200 && !rest.contains(|c: char| c <= ' ' || "?#".contains(c));
    if url.is_empty() || rest.is_some_and(is_plain) {
        Ok(url.to_owned())
    } else {
        Err("is not the address of a page, such as https://chat.example.com".to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_read_as_people_and_kubernetes_write_them() {
        for (text, bytes) in
            [("0", 0), ("1000", 1000), ("100MiB", 100 << 20), ("2Gi", 2 << 30), ("5 GB", 5_000_000_000)]
        {
            assert_eq!(size(text), Ok(bytes), "{text}");
        }
        assert!(["", "-1", "much", "5 GX"].iter().all(|text| size(text).is_err()));
    }

    #[test]
    fn a_page_has_an_address_to_which_a_path_can_be_added() {
        assert_eq!(page_url("https://example.com/team/").as_deref(), Ok("https://example.com/team"));
        assert!(
            ["example.com", "https://example.com/#x", "https://a b", "https://"]
                .iter()
                .all(|it| page_url(it).is_err())
        );
    }
}
