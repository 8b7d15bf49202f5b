//! The servidores' settings for files. They are passed on as text, and the servidores check them.

use papo_bucket::BucketSettings;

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
    /// The flags with their values. A setting that was not given has an empty one. `page` is the address of --web.
    pub(super) fn flags(self, page: String) -> Vec<(&'static str, String)> {
        let own = [
            ("max-file-size", self.max_file_size),
            ("account-file-quota", self.account_file_quota),
            ("chat-file-quota", self.chat_file_quota),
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
