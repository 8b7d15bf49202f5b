//! All sources of groups, changes by hand and older backups in one history. The oracle reads only records and replies.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_fuzz::user_groups::{self, GROUPS, id_of};
use papo_protocol::Record;
use papo_protocol::clock::WallTime;

use super::*;

const CHANNELS: [&str; 3] = ["cofre", "sala", "geral"];
const SOURCES: [&str; 3] = ["sso", "scim", "file"];

fn start() -> MemoryChat {
    let mut chat = team();
    chat.must("eva", "login", json!({"hash": "$argon2id$eva"}));
    operator::operate(&mut chat, "channel", json!({"channel": "sala", "private": true}));
    chat
}

fn step(chat: &mut MemoryChat, now: &mut WallTime, random: &mut fastrand::Rng) {
    *now = chat.time.max(*now).plus(Duration::from_secs(1));
    chat.time = *now;
    let [author, user] = [(); 2].map(|()| USERS[random.usize(..USERS.len())]);
    let channel = CHANNELS[random.usize(..CHANNELS.len())];
    let keys = json!({"channel": channel, "user": user, "remove": random.bool(), "state": "deleted", "user_name": user});
    let by_anybody = |chat: &mut MemoryChat, authors: &[&str], service| {
        let known: Vec<_> = authors.iter().filter(|author| chat.user(author).is_some()).collect();
        known.into_iter().any(|author| chat.tries(author, service, keys.clone()).is_ok())
    };
    let mut pick = |services: &[&'static str]| services[random.usize(..services.len())];
    match pick(&["source", "source", "source", "source", "own", "moderator", "administrator", "rare"]) {
        "source" => {
            let service = pick(&[
                "group_member",
                "group_member",
                "group_member",
                "sso_groups",
                "tie",
                "tie",
                "user_group",
            ]);
            user_groups::act(chat, service, [author, user], channel, random);
        }
        "own" => _ = by_anybody(chat, &[user], pick(&["join", "join", "leave"])),
        "moderator" => _ = by_anybody(chat, &USERS, pick(&["invite", "remove", "transfer"])),
        "administrator" if user != "ana" => {
            by_anybody(chat, &["ana"], pick(&["guest", "guest", "deactivate", "reactivate", "reactivate"]));
        }
        "rare" if user != "ana" => match pick(&["directory", "login", "channel", "", "", ""]) {
            "directory" => {
                _ = by_anybody(chat, &["ana"], "directory_entry")
                    && by_anybody(chat, &["ana"], "directory_status");
            }
            "login" if chat.user(user).is_some() => chat.invite(user, false),
            "channel" => _ = by_anybody(chat, &USERS, "delete_channel"),
            _ => {}
        },
        _ => {}
    }
    separate_ways::finish_deletions(chat);
}

/// What the sources have said last about each person, by the group or the list, and when.
#[derive(Clone, Default)]
struct Said(BTreeMap<(String, String), (WallTime, bool)>);

impl Said {
    /// Takes only what was first written in that chat, so that a wrong import cannot vouch for itself.
    fn hear(&mut self, chat: &MemoryChat) {
        let own =
            chat.records().filter(|record| !chat.tables.log[record.index as usize - 1].payload.is_imported());
        for Record { operation, from, time, .. } in own {
            let mut note = |roster: String, user: &str, is_in| {
                let last = self.0.entry((roster, user.to_owned())).or_insert((time, is_in));
                *last = if last.0 <= time { (time, is_in) } else { *last };
            };
            match operation {
                Operation::SetGroupMember(set) => {
                    let list = || {
                        format!("{} {}", set.channel.as_ref().map_or("", |it| it.display()), from.is_empty())
                    };
                    note(set.group.map_or_else(list, |id| id.to_string()), set.user.display(), !set.remove);
                }
                Operation::SsoGroups(told) => {
                    for id in GROUPS.map(|group| id_of("sso", group)) {
                        note(id.to_string(), &from, told.ids.contains(&id));
                    }
                }
                Operation::TieGroup(tie) => {
                    note(
                        format!("tie {}", tie.channel.display()),
                        &tie.id.expect("it exists").to_string(),
                        !tie.remove,
                    );
                }
                _ => {}
            }
        }
    }

    fn affirms(&self, roster: &str, user: &str) -> bool {
        self.0.get(&(roster.to_owned(), user.to_owned())).is_some_and(|(_, is_in)| *is_in)
    }

    fn wants(&self, user: &str, channel: &str) -> bool {
        let ids = SOURCES.into_iter().flat_map(|source| GROUPS.map(|group| id_of(source, group).to_string()));
        ids.into_iter().any(|id| self.affirms(&format!("tie {channel}"), &id) && self.affirms(&id, user))
            || self.lists(user, channel)
    }

    fn lists(&self, user: &str, channel: &str) -> bool {
        [true, false].into_iter().any(|by_file| self.affirms(&format!("{channel} {by_file}"), user))
    }
}

/// Whom the groups of a channel have, as the chat itself tells an operator.
fn in_tied_groups(chat: &mut MemoryChat, channel: &str) -> BTreeSet<String> {
    let ties = chat.ask("", "ties", json!({"channel": channel})).expect("it exists");
    let mut people = BTreeSet::new();
    for tie in ties["ties"].as_array().expect("a list") {
        let id = id_of(tie["source"].as_str().expect("a word"), tie["group"].as_str().expect("a name"));
        let page = chat.ask("", "group_members", json!({"group": id})).expect("it exists");
        people.extend(
            page["members"]
                .as_array()
                .expect("a list")
                .iter()
                .map(|it| it["user"].as_str().expect("a name").to_owned()),
        );
    }
    people
}

/// The last decision by hand about somebody in a channel: whether it let them in.
fn by_hand(chat: &MemoryChat, user: &str, channel: &str) -> Option<bool> {
    chat.records().rev().find_map(|record| {
        let keys = json!(record.operation.fields());
        let (is_own, is_named) = (record.from == user, keys["user"] == user);
        // An import adds a `transfer` without a clock for a channel that somebody has inherited.
        match record.operation.wire_name() {
            _ if keys["channel"] != channel || record.clock.get() == 0 => None,
            "channel" if is_own && keys["private"] == true => Some(true),
            "invite" | "transfer" if is_named => Some(true),
            "leave" if is_own => Some(false),
            "remove" if is_named => Some(false),
            _ => None,
        }
    })
}

/// Returns how many members of private channels only a source has brought.
fn assert_reasons(chat: &mut MemoryChat, said: &Said) -> usize {
    let mut derived = 0;
    for channel in CHANNELS {
        let Some(id) = papo_chat::channels::id_of(
            &chat.state,
            papo_protocol::log::NameKind::Channel,
            &samples::name(channel),
        ) else {
            continue;
        };
        let in_groups = in_tied_groups(chat, channel);
        for (user, account) in USERS.into_iter().filter_map(|user| Some((user, chat.user(user)?))) {
            let (is_member, is_guest) =
                (chat.state.channels.is_member(account, id), chat.state.channels.is_guest(account));
            let decision = by_hand(chat, user, channel);
            if is_member && channel != "geral" && decision != Some(true) {
                assert!(said.wants(user, channel) && !is_guest, "{user} is in #{channel} without a reason");
                let is_wanted = in_groups.contains(user) || said.lists(user, channel);
                assert!(is_wanted, "#{channel} has kept {user}");
                derived += 1;
            }
            let belongs =
                decision == Some(true) || in_groups.contains(user) && !is_guest && decision.is_none();
            assert!(is_member || !belongs, "{user} is not in #{channel}");
        }
    }
    derived
}

/// Returns how often a membership rested on a source alone.
fn mix(seed: u64) -> usize {
    let (random, mut chat) = (&mut fastrand::Rng::with_seed(seed), start());
    let (mut now, mut said, mut derived) = (chat.time, Said::default(), 0);
    let mut backups = Vec::new();
    for _ in 0..150 {
        match random.u8(..40) {
            // The chat was restored elsewhere, where the sources went on for a while.
            0 | 1 => {
                let mut other = MemoryChat::new();
                import(&mut other, &stream(exported(&mut chat))).expect("it is restored");
                (0..random.usize(..25)).for_each(|_| step(&mut other, &mut now, random));
                let mut theirs = said.clone();
                theirs.hear(&other);
                backups.push((exported(&mut other), theirs));
            }
            2 | 3 if !backups.is_empty() => {
                let (backup, theirs) = &backups[random.usize(..backups.len())];
                chat.time = chat.time.max(now);
                import(&mut chat, &stream(backup)).expect("it is imported");
                for (key, theirs) in &theirs.0 {
                    said.0.entry(key.clone()).and_modify(|ours| *ours = *theirs.max(ours)).or_insert(*theirs);
                }
            }
            _ => step(&mut chat, &mut now, random),
        }
        said.hear(&chat);
        derived += assert_reasons(&mut chat, &said);
    }
    derived
}

#[test]
fn nobody_is_in_a_private_channel_without_a_present_reason() {
    let seeds = papo_fuzz::seed_count(30);
    let derived: usize = (0..seeds).inspect(|seed| println!("seed {seed}")).map(mix).sum();
    assert!(derived > 50 * seeds as usize, "sources have brought too few people: {derived}");
}
