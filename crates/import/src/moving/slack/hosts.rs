//! Where requests and the token may go. Anybody can write a link into an export.

use url::{Host, Position, Url};

pub(super) const EMOJI_LIST: &str = "https://slack.com/api/emoji.list";
pub(super) const GROUP_LIST: &str = "https://slack.com/api/usergroups.list?include_users=true";
const DOMAINS: [&str; 3] = ["slack.com", "slack-edge.com", "slack-files.com"];
/// For Enterprise Grid, the first redirects to the second.
const FILE_HOSTS: [&str; 2] = ["files.slack.com", "files-origin.slack.com"];

pub(super) fn is_of_slack(url: &Url) -> bool {
    let is_in = |domain: &&str| {
        let rest = url.domain().and_then(|host| host.strip_suffix(domain));
        rest.is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    &url[..Position::BeforeHost] == "https://" && url.port().is_none() && DOMAINS.iter().any(is_in)
}

/// The path counts too, or a link could call any method of the API in the operator's name.
pub(super) fn needs_token(url: &Url) -> bool {
    let is_file =
        url.domain().is_some_and(|it| FILE_HOSTS.contains(&it)) && url.path().starts_with("/files-");
    is_of_slack(url) && (is_file || [EMOJI_LIST, GROUP_LIST].contains(&url.as_str()))
}

/// Removes the token that an export adds to its links.
pub(super) fn without_secret(link: &Url) -> Url {
    let mut plain = link.clone();
    if let Some(query) = link.query().filter(|_| needs_token(link)) {
        let rest = query.split('&').filter(|pair| !pair.starts_with("t=")).collect::<Vec<_>>().join("&");
        plain.set_query(Some(rest.as_str()).filter(|rest| !rest.is_empty()));
    }
    plain
}

/// Parses `--slack-url`. It takes no name, which could resolve to another machine.
pub(super) fn stand_in(text: &str) -> Result<Url, &'static str> {
    let is_loopback = |url: &Url| match url.host() {
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.is_loopback(),
        _ => false,
    };
    let url = Url::parse(text).ok().filter(|url| url.scheme() == "http" && is_loopback(url));
    url.ok_or("it must be a loopback address, such as http://127.0.0.1:8000")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_slack_is_asked_and_only_files_and_the_list_get_the_token() {
        let (with_token, without, never) = ((true, true), (true, false), (false, false));
        for (link, expected) in [
            (EMOJI_LIST, with_token),
            (GROUP_LIST, with_token),
            ("https://FILES.slack.com:443/files-pri/T1-F1/a b.txt?t=x", with_token),
            ("https://files-origin.slack.com/files-pri/T1-F1/a", with_token),
            ("https://avatars.slack-edge.com/files-pri/a.png", without),
            ("https://slack-files.com/files-pri-safe/a.pdf", without),
            ("https://team.slack.com/?redir=a", without),
            ("https://slack.com/api/auth.revoke", without),
            ("https://files.slack.com/files-pri/%2e%2e/api/auth.revoke", without),
            ("http://files.slack.com/files-pri/a", never),
            ("https://files.slack.com:8443/files-pri/a", never),
            ("https://files.slack.com.example.org/files-pri/a", never),
            ("https://files.slack.com@example.org/files-pri/a", never),
            ("https://example.org\\@files.slack.com/files-pri/a", never),
            ("https://ana@files.slack.com/files-pri/a", never),
            ("https://notslack.com/a", never),
            ("https://127.0.0.1/a", never),
            ("file:///a", never),
            ("data:,a", never),
        ] {
            let url = Url::parse(link).expect("an address");
            assert_eq!((is_of_slack(&url), needs_token(&url)), expected, "{link}");
        }
    }

    #[test]
    fn a_stand_in_is_on_this_machine() {
        assert!(stand_in("http://127.0.0.1:8000").is_ok() && stand_in("http://[::1]:8000/").is_ok());
        for text in ["", "http://192.0.2.1", "http://127.0.0.1.example.org", "http://127.0.0.1@example.org"] {
            assert!(stand_in(text).is_err(), "{text}");
        }
    }
}
