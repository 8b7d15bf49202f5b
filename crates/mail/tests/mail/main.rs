//! The sender against a real SMTP server on loopback.

mod contents;
mod delivery;
mod logins;
mod provider;
mod settings;

use std::sync::mpsc;
use std::time::Instant;

use clap::{Args, Command, FromArgMatches};
use papo_chat::{Mail, MailFailure};
use papo_kit::cluster::PATIENCE;
use papo_mail::{MailSettings, Sender};

const PAGE: &str = "https://chat.example.org/team";

fn settings(url: &str, flags: &[&str]) -> MailSettings {
    let command = MailSettings::augment_args(Command::new("test").args_override_self(true));
    let usual = ["test", "--mail-from=Papo da Ação <papo@example.org>", &format!("--smtp-url={url}")];
    let matches = command.try_get_matches_from([&usual, flags].concat()).expect("the flags exist");
    MailSettings::from_arg_matches(&matches).expect("they match")
}

fn sender(url: &str, flags: &[&str]) -> Sender {
    settings(url, flags).sender(Some(PAGE)).expect("the settings are valid").expect("mail is on")
}

fn send(sender: &mut Sender, mail: Mail) -> Result<(), MailFailure> {
    send_at(sender, Instant::now(), mail)
}

fn send_at(sender: &mut Sender, now: Instant, mail: Mail) -> Result<(), MailFailure> {
    let (wake, woken) = mpsc::channel();
    sender.send_at(now, mail, move || _ = wake.send(()));
    woken.recv_timeout(PATIENCE).expect("the attempt ends");
    sender.poll(now).expect("it has a result")
}
