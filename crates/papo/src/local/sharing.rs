//! The command that starts this chat again so that other computers reach its page. The page shows it.

use std::ffi::OsString;
use std::net::SocketAddr;
use std::path::Path;

/// The data of the systemd unit.
const INSTALLED: &str = "/var/lib/papo";
/// `scripts/run` sets this variable to the `make` command that has started the chat.
const MAKE: &str = "PAPO_STARTED_BY";

/// Returns `None` if other computers reach the page already.
pub(super) fn command(web: SocketAddr, home: &Path) -> Option<String> {
    if !web.ip().is_loopback() {
        return None;
    }
    let everywhere = format!("0.0.0.0:{}", web.port());
    if home == Path::new(INSTALLED) {
        return Some(format!(
            "echo PAPO_WEB={everywhere} | sudo tee -a /etc/default/papo && sudo systemctl restart papo"
        ));
    }
    restart(&std::env::args_os().collect::<Vec<_>>(), std::env::var(MAKE).ok(), &everywhere)
}

/// `words` are the program, `local` and its arguments.
fn restart(words: &[OsString], make: Option<String>, web: &str) -> Option<String> {
    let words: Vec<&str> = words.iter().map(|word| word.to_str()).collect::<Option<_>>()?;
    let (program, arguments) = words.split_at_checked(2)?;
    let mut kept = Vec::new();
    let mut arguments = arguments.iter().copied();
    while let Some(argument) = arguments.next() {
        if argument == "--web" {
            arguments.next();
        } else if !argument.starts_with("--web=") {
            kept.push(argument);
        }
    }
    kept.extend(["--web", web]);
    let arguments = shlex::try_join(kept).ok()?;
    Some(match make {
        Some(make) => format!("{make} ARGS={}", shlex::try_quote(&arguments).ok()?),
        None => format!("{} {arguments}", shlex::try_join(program.iter().copied()).ok()?),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_keeps_all_arguments_but_the_address() {
        let words = ["papo", "local", "--web", "127.0.0.1:80", "--data", "my chat"].map(OsString::from);
        let plain = restart(&words, None, "0.0.0.0:80");
        assert_eq!(plain.as_deref(), Some("papo local --data 'my chat' --web 0.0.0.0:80"));
        let made = restart(&words[..4], Some("make run".to_owned()), "0.0.0.0:80");
        assert_eq!(made.as_deref(), Some("make run ARGS='--web 0.0.0.0:80'"));
    }

    #[test]
    fn the_package_is_told_its_settings_and_an_open_page_nothing() {
        let package = |web: &str| command(web.parse().expect("an address"), Path::new(INSTALLED));
        assert!(package("127.0.0.1:81").is_some_and(|it| it.starts_with("echo PAPO_WEB=0.0.0.0:81 | sudo")));
        assert_eq!(package("0.0.0.0:81"), None);
    }
}
