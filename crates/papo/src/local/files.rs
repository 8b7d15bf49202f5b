//! The servidores' settings for files and quotas. They are passed on as text, and the servidores check them.

use std::net::IpAddr;

use papo_bucket::BucketSettings;
use papo_service::Failure;

#[derive(Clone, Debug, Default, clap::Args)]
pub(super) struct FileSettings {
    /// The largest file; 0 turns files off [default: 100MiB]
    #[arg(long, value_name = "SIZE")]
    max_file_size: Option<String>,
    /// What the files of one account may take; 0 is no limit [default: 10GiB]
    #[arg(long, value_name = "SIZE")]
    account_file_quota: Option<String>,
    /// What all files may take [default: no limit]
    #[arg(long, value_name = "SIZE")]
    chat_file_quota: Option<String>,
    /// How much of the disk the long messages and the files of one account may take; 0 is no limit [default: a third of the room on it]
    #[arg(long, value_name = "SIZE")]
    account_disk_quota: Option<String>,
    /// How much memory the channels, bots, hooks and files of one account may take; 0 is no limit [default: a 16th of the memory limit]
    #[arg(long, value_name = "SIZE")]
    account_memory_quota: Option<String>,
    /// How much of the disk the recent writes of one account may take for good; 0 is no limit [default: an eighth of the room on it]
    #[arg(long, value_name = "SIZE")]
    account_write_quota: Option<String>,
    /// Free space on the disk that files never take [default: a quarter of it, at most 4GiB]
    #[arg(long, value_name = "SIZE")]
    message_reserve: Option<String>,
    /// When an upload that was never sent is erased [default: 6h]
    #[arg(long, value_name = "TIME")]
    upload_expiry: Option<String>,
    /// The address at which people open the web app, for links in mails and to files. Its name also works over plain HTTP [default: that of --web]
    #[arg(long, value_name = "URL")]
    pub(super) page_url: Option<String>,
    #[command(flatten)]
    pub(super) bucket: BucketSettings,
}

impl FileSettings {
    /// Fails if mails would go to other machines with links that only this one can open.
    pub(super) fn check_for_mail(&self, web: IpAddr, smtp_url: &str) -> Result<(), Failure> {
        let is_default_local = self.page_url.is_none() && (web.is_loopback() || web.is_unspecified());
        let has_remote_readers =
            papo_mail::is_remote_server(smtp_url) || web.is_unspecified() && !smtp_url.is_empty();
        if is_default_local && has_remote_readers {
            return Err(Failure::config(
                "mails link to the web app, so set PAPO_PAGE_URL or --page-url, such as https://chat.example.org",
            ));
        }
        Ok(())
    }

    /// The flags with their values. A setting that was not given has an empty one. `page` is the address of --web.
    pub(super) fn flags(self, page: String) -> Vec<(&'static str, String)> {
        let own = [
            ("max-file-size", self.max_file_size),
            ("account-file-quota", self.account_file_quota),
            ("chat-file-quota", self.chat_file_quota),
            ("account-disk-quota", self.account_disk_quota),
            ("account-memory-quota", self.account_memory_quota),
            ("account-write-quota", self.account_write_quota),
            ("message-reserve", self.message_reserve),
            ("upload-expiry", self.upload_expiry),
            ("page-url", self.page_url.or(Some(page))),
        ];
        own.map(|(flag, value)| (flag, value.unwrap_or_default()))
            .into_iter()
            .chain(self.bucket.flags())
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct Flags {
        #[command(flatten)]
        files: FileSettings,
    }

    #[test]
    fn mails_get_no_links_to_this_machine_unless_that_is_asked_for() {
        let remote = "smtp://mail.example.org";
        for (flags, web, smtp_url, is_fine) in [
            (None, [127, 0, 0, 1], remote, false),
            (None, [0, 0, 0, 0], remote, false),
            (None, [192, 0, 2, 3], remote, true),
            (Some("--page-url=http://127.0.0.1:8080"), [127, 0, 0, 1], remote, true),
            (None, [127, 0, 0, 1], "smtp://localhost:1025", true),
            (None, [0, 0, 0, 0], "smtp://localhost:25", false),
            (None, [0, 0, 0, 0], "", true),
        ] {
            let settings = Flags::parse_from(["papo"].into_iter().chain(flags)).files;
            let checked = settings.check_for_mail(web.into(), smtp_url);
            assert_eq!(checked.is_ok(), is_fine, "{flags:?} {web:?} {smtp_url}");
        }
    }
}
