//! Makes up the log in which a company has talked so far.

use fastrand::Rng;
use papo_protocol::log::Text;
use papo_protocol::operation::{
    CreateChannel, InviteToChannel, Join, MarkAllRead, SendMessage, SendToChannel, SetDirectoryEntry,
    SetEmail, SetGuest, SetProfile, SingleSignOn,
};
use papo_service::wall_time;

use super::directory::{address, external_id};
use super::staff::{ADMINISTRATOR, Conversation, DIVISION, EVERYBODY, Staff, is_guest, is_private, project};
use crate::fill::DAY;
use crate::generator::{Founding, channel, name, person};
use crate::words::{sentence, word};

/// The earlier messages of each person. Nobody has read the last one.
const MESSAGES: usize = 5;

pub(super) fn make_up(staff: &Staff, cluster_version: u32) -> Founding {
    let mut log = Founding::of_version(wall_time().shifted(-2 * DAY), cluster_version);
    let mut random = Rng::with_seed(2);
    (0..staff.accounts()).for_each(|number| sign_on(&mut log, number));
    (0..staff.accounts()).for_each(|number| list(&mut log, number));
    for (number, members) in staff.members.iter().enumerate() {
        gather(&mut log, &channel(number), is_private(number), staff.owner(number), members.iter().copied());
    }
    for (number, members) in staff.projects().enumerate() {
        gather(&mut log, &project(number), false, ADMINISTRATOR, members.clone());
        for author in members {
            let text = sentence(&mut random).as_str().into();
            log.act(&person(author), SendToChannel::new(name(&project(number)).into(), text));
        }
    }
    (1..MESSAGES).for_each(|_| talk(&mut log, staff, &mut random));
    for number in 0..staff.accounts() {
        log.act(&person(number), MarkAllRead {});
    }
    talk(&mut log, staff, &mut random);
    log
}

/// Everybody uses single sign-on, so no password has to be hashed.
fn sign_on(log: &mut Founding, number: usize) {
    let user = person(number);
    let identity = SingleSignOn::identity_of("bench", &user);
    log.act(
        &user,
        SingleSignOn { identity, admin: Some(number == ADMINISTRATOR), ..SingleSignOn::default() },
    );
    let shown = Some(Text::from(format!("{} {}", word(100 + number % 500), word(10_000 + number))));
    log.act(&user, SetProfile { display_name: shown.clone(), display_key: shown });
}

/// Gives a person their entry in the directory, and their role.
fn list(log: &mut Founding, number: usize) {
    let administrator = person(ADMINISTRATOR);
    let user = || name(&person(number)).into();
    let entry = SetDirectoryEntry {
        user: user(),
        user_name: Some(address(number).into()),
        external_id: Some(external_id(number).into()),
        attributes: None,
        unlisted: false,
    };
    log.act(&administrator, entry);
    log.act(&administrator, SetEmail { user: Some(user()), email: Some(address(number).into()) });
    if is_guest(number) {
        log.act(&administrator, SetGuest { user: user(), until: None, remove: false });
    }
}

/// Makes a channel with these members.
fn gather(
    log: &mut Founding,
    title: &str,
    private: bool,
    owner: usize,
    members: impl Iterator<Item = usize>,
) {
    let channel = || name(title).into();
    log.act(&person(owner), CreateChannel { channel: channel(), private });
    log.act(&person(owner), Join { channel: channel() });
    for member in members.filter(|member| *member != owner) {
        if private || is_guest(member) {
            log.act(
                &person(owner),
                InviteToChannel { channel: channel(), user: name(&person(member)).into() },
            );
        } else {
            log.act(&person(member), Join { channel: channel() });
        }
    }
}

/// Lets each person write one message.
fn talk(log: &mut Founding, staff: &Staff, random: &mut Rng) {
    for number in 0..staff.accounts() {
        let author = person(number);
        let text = sentence(random).as_str().into();
        match staff.conversation(number, random) {
            Conversation::Channel(EVERYBODY) if number >= DIVISION => continue,
            Conversation::Channel(to) => {
                log.act(&author, SendToChannel::new(name(&channel(to)).into(), text))
            }
            Conversation::Private(to) => log.act(&author, SendMessage::new(name(&person(to)).into(), text)),
        };
    }
}
