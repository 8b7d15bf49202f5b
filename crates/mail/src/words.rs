//! What each mail says. The catalogues have the words, under `email-`.

use papo_chat::{AccountChange, Mail, MailContent, Missed, RESET_LINK_LIFETIME, ReportedChange};
use papo_protocol::MailLanguage;
use papo_protocol::clock::{WallTime, timestamp};
use papo_texts::{Language, Value};

use crate::layout::Block::{self, Button, Link, Note, Text};
use crate::layout::Version;

/// The mail in its reader's language, or in Portuguese and English if that is unknown.
pub(crate) fn versions(mail: &Mail, page: &str) -> Vec<Version> {
    let languages =
        mail.language.map_or_else(|| vec![MailLanguage::Portuguese, MailLanguage::English], |it| vec![it]);
    languages
        .iter()
        .map(|it| Writer { mail, page, language: Language::closest_to(it.as_str()) }.write())
        .collect()
}

pub(crate) fn team(mail: &Mail) -> &str {
    mail.team.as_deref().unwrap_or("Papo")
}

struct Writer<'a> {
    mail: &'a Mail,
    page: &'a str,
    language: &'static Language,
}

impl Writer<'_> {
    fn write(&self) -> Version {
        let (subject, blocks) = match &self.mail.content {
            MailContent::Invitation { by, code, until, confirmation } => {
                let mut blocks = vec![self.greeting(), self.inviter(by.as_deref())];
                blocks.extend(match code {
                    Some(code) => self.invitation_link(code, confirmation.as_deref(), *until),
                    None => vec![Text(self.say("email-invitation-signOn")), self.open_chat()],
                });
                ("email-invitation-subject", blocks)
            }
            MailContent::Reset { code } => ("email-reset-subject", self.reset(code)),
            MailContent::Confirmation { code } => ("email-confirmation-subject", self.confirmation(code)),
            MailContent::Unread { missed, more, stop } => {
                ("email-unread-subject", self.unread(missed, *more, stop))
            }
            MailContent::Alert { changes, time } => ("email-alert-subject", self.alert(changes, *time)),
            MailContent::Test => ("email-test-subject", self.test()),
        };
        Version { language: self.language.tag(), subject: self.say(subject), blocks }
    }

    fn say(&self, id: &str) -> String {
        self.say_with(id, &[])
    }

    /// Every text can name the team and the account.
    fn say_with(&self, id: &str, values: &[(&str, Value<'_>)]) -> String {
        let user = self.mail.user.as_deref().unwrap_or_default();
        self.language.say(id, &[values, &[("team", team(self.mail).into()), ("user", user.into())]].concat())
    }

    fn greeting(&self) -> Block {
        Text(match self.mail.display_name.as_deref().or(self.mail.user.as_deref()) {
            Some(name) => self.say_with("email-greeting", &[("name", name.into())]),
            None => self.say("email-namelessGreeting"),
        })
    }

    fn open_chat(&self) -> Block {
        Button(self.say("email-openChat"), format!("{}/", self.page))
    }

    fn inviter(&self, by: Option<&str>) -> Block {
        Text(match by {
            Some(by) => self.say_with("email-invitation-by", &[("by", by.into())]),
            None => self.say("email-invitation-text"),
        })
    }

    fn invitation_link(&self, code: &str, confirmation: Option<&str>, until: Option<WallTime>) -> Vec<Block> {
        let email = confirmation.map(|code| format!("&email={code}")).unwrap_or_default();
        let has_account = self.mail.user.as_ref().is_some_and(|user| !user.is_empty());
        let mut blocks = vec![
            Text(self.say(if has_account { "email-invitation-claim" } else { "email-invitation-join" })),
            Button(self.say("email-invitation-accept"), format!("{}/#convite={code}{email}", self.page)),
        ];
        if let Some(until) = until {
            blocks
                .push(Note(self.say_with("email-invitation-until", &[("until", self.moment(until).into())])));
        }
        blocks.push(Note(self.say("email-invitation-keep")));
        blocks
    }

    fn reset(&self, code: &str) -> Vec<Block> {
        let minutes = RESET_LINK_LIFETIME.as_secs() / 60;
        vec![
            self.greeting(),
            Text(self.say("email-reset-text")),
            Button(self.say("email-reset-choose"), format!("{}/#convite={code}", self.page)),
            Note(self.say_with("email-reset-note", &[("minutes", minutes.into())])),
        ]
    }

    /// This mail has no greeting, because the address may be a stranger's.
    fn confirmation(&self, code: &str) -> Vec<Block> {
        vec![
            Text(self.say("email-confirmation-text")),
            Button(self.say("email-confirmation-confirm"), format!("{}/#email={code}", self.page)),
            Note(self.say("email-confirmation-note")),
        ]
    }

    fn unread(&self, missed: &[Missed], more: usize, stop: &str) -> Vec<Block> {
        let page = self.page;
        let mut blocks = vec![self.greeting(), Text(self.say("email-unread-text"))];
        blocks.extend(missed.iter().map(|it| Link(self.conversation(it), format!("{page}/#/m/{}", it.link))));
        if more > 0 {
            blocks.push(Text(self.say_with("email-unread-more", &[("count", more.into())])));
        }
        blocks.extend([
            self.open_chat(),
            Note(self.say("email-unread-note")),
            Link(self.say("email-unread-stop"), format!("{page}/#parar={stop}")),
        ]);
        blocks
    }

    fn conversation(&self, Missed { channel, authors, count, .. }: &Missed) -> String {
        let id = if channel.is_some() { "email-unread-mentions" } else { "email-unread-private" };
        let channel = channel.as_deref().unwrap_or_default();
        self.say_with(
            id,
            &[("channel", channel.into()), ("authors", self.list(authors).into()), ("count", count.into())],
        )
    }

    fn list(&self, names: &[String]) -> String {
        match names {
            [others @ .., last] if !others.is_empty() => {
                self.say_with("email-list", &[("others", others.join(", ").into()), ("last", last.into())])
            }
            _ => names.concat(),
        }
    }

    fn moment(&self, time: WallTime) -> String {
        let text = timestamp::format(time);
        let parts = [("year", 0..4), ("month", 5..7), ("day", 8..10), ("time", 11..16)];
        self.say_with("email-moment", &parts.map(|(name, range)| (name, text[range].into())))
    }

    /// This mail has no greeting, because a thief may have chosen the display name.
    fn alert(&self, changes: &[ReportedChange], time: WallTime) -> Vec<Block> {
        let mut blocks = vec![Text(self.say_with("email-alert-text", &[("time", self.moment(time).into())]))];
        blocks.extend(changes.iter().map(|change| Text(self.change(*change))));
        blocks.extend([Text(self.say("email-alert-advice")), self.open_chat()]);
        blocks
    }

    fn change(&self, change: ReportedChange) -> String {
        self.say(match (change.kind, change.is_removal) {
            (AccountChange::Address, false) => "email-alert-addressReplaced",
            (AccountChange::Address, true) => "email-alert-addressRemoved",
            (AccountChange::Password, false) => "email-alert-passwordSet",
            (AccountChange::Password, true) => "email-alert-passwordRemoved",
            (AccountChange::SecondFactor, false) => "email-alert-factorOn",
            (AccountChange::SecondFactor, true) => "email-alert-factorOff",
            (AccountChange::Login, false) => "email-alert-loginConnected",
            (AccountChange::Login, true) => "email-alert-loginDisconnected",
        })
    }

    fn test(&self) -> Vec<Block> {
        vec![Text(self.say("email-test-text")), self.open_chat(), Note(self.say("email-test-note"))]
    }
}
