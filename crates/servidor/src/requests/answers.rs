//! Builds the answers that clients get: pages of history, exports, and the status of this servidor.

use std::time::Duration;

use papo_chat::query::SyncTopics;
use papo_chat::replica::Replica;
use papo_chat::{ChatState, Live, administration, records};
use papo_protocol::CLUSTER_VERSION;
use papo_protocol::clock::Now;
use papo_protocol::log::Index;
use papo_protocol::wire::reply::{
    Answer, ArchiveStatus, HistoryPage, MemberStatus, Message, PeerStatus, RestoredStatus, Role, Status,
    StatusDetails, SyncPage, fitting, size_bound,
};
use papo_protocol::wire::request::{PageRange, Sender};
use papo_protocol::wire::timestamp;
use papo_status::Flaw;
use papo_store::{Records, Since, TimelinePage};

use super::About;
use crate::room::Room;

/// For how long the status names a refusal of keys. Services that are refused try again every second.
const RECENT_REFUSALS: Duration = Duration::from_secs(10);

/// Returns a page of a conversation. A page that is too long for a reply is cut at the end where the next page starts.
pub(super) fn history(chat: &ChatState, page: &TimelinePage, asked: PageRange) -> Answer {
    let mut previous = page.previous;
    let messages = page.entries.iter().filter_map(|entry| records::record(chat, entry)).map(|record| {
        let message = Message { previous: Some(previous), record };
        previous = message.record.index;
        message
    });
    let mut messages: Vec<Message> = messages.collect();
    let (all, sizes) = (messages.len(), messages.iter().map(|message| size_bound(&message.record)));
    match asked {
        PageRange::Newest | PageRange::Before(_) => {
            // Each message names its predecessor, so the first one kept leads to the last one cut.
            let fits = fitting(sizes.rev());
            messages.drain(..all - fits);
        }
        PageRange::After(_) | PageRange::Between { .. } => {
            let fits = fitting(sizes);
            messages.truncate(fits);
        }
    }
    let more = page.more || messages.len() < all;
    Answer::History(HistoryPage { messages, more })
}

/// Returns a page of what a user missed. It is cut if it is too long for a reply.
///
/// `topics` are those that the user followed when `applied` was the last applied index. By now the disk may have read further,
/// but without the channels that the user has joined since. So the page ends at `applied`: beyond it, it would claim to be
/// complete and lack the messages of those channels.
pub(super) fn sync(chat: &ChatState, since: &Since, applied: Index, topics: SyncTopics) -> Answer {
    let SyncTopics { channels, inbox, until } = topics;
    let applied = until.unwrap_or(applied);
    let known = since.entries.partition_point(|entry| entry.index <= applied);
    let records = since.entries[..known].iter().filter_map(|entry| records::record(chat, entry));
    let mut messages: Vec<Message> = records.map(|record| Message { record, previous: None }).collect();
    let mut more = since.more || known < since.entries.len() || until.is_some();
    let mut upto = since.up_to.min(applied);
    let fits = fitting(messages.iter().map(|message| size_bound(&message.record)));
    if fits < messages.len() {
        messages.truncate(fits);
        more = true;
        upto = messages.last().map_or(upto, |message| message.record.index);
    }
    Answer::Sync(SyncPage { messages, more, restored: since.restored, upto, channels, inbox: Some(inbox) })
}

/// Returns a page of records of the log. It is cut if it is too long for a reply.
pub(super) fn export(chat: &ChatState, records: &Records) -> Answer {
    Answer::Export(papo_chat::export_page(
        chat,
        &records.entries,
        &records.supplements,
        records.more,
        records.up_to,
    ))
}

/// Returns the status of this servidor. `about` has what the replica does not know.
pub(super) fn status(now: Now, replica: &Replica, about: &About, sender: Sender) -> Status {
    // Clients must not learn the addresses of strangers.
    let refusals_within = if sender >= Sender::Trusted { RECENT_REFUSALS } else { Duration::ZERO };
    let status = replica.status(now);
    let (used, free) = about.disk.last().map_or((0, 0), |usage| (usage.used, usage.free));
    let (offset, bound) = status.clock.unwrap_or_default();
    Status {
        name: status.me.name.clone(),
        rank: status.rank,
        disk: status.me.disk.to_string(),
        cluster: status.cluster.map(|cluster| cluster.to_string()).unwrap_or_default(),
        role: status.role,
        epoch: status.epoch,
        coordinator: status.coordinator.unwrap_or_default(),
        coordinator_since: status.coordinator_since.map(timestamp::format).unwrap_or_default(),
        members: status
            .voters
            .iter()
            .map(|voter| MemberStatus {
                name: voter.id.name.clone(),
                rank: voter.rank,
                disk: voter.id.disk.to_string(),
            })
            .collect(),
        desired: status.desired,
        peers: status
            .peers
            .iter()
            .map(|peer| PeerStatus {
                name: peer.id.name.clone(),
                alive: peer.alive,
                index: peer.index,
                address: about.addresses.get(&peer.id.name).cloned().unwrap_or_default(),
            })
            .collect(),
        last: status.last,
        commit: status.commit,
        applied: status.applied,
        digest: status.digest.to_string(),
        clock_offset_ns: offset,
        clock_bound_ns: u64::try_from(bound.as_nanos()).unwrap_or(u64::MAX),
        disk_bytes: used + replica.chat().files.file_usage().written,
        disk_free_bytes: free,
        uptime_ms: u64::try_from(now.instant.duration_since(about.started).as_millis()).unwrap_or(u64::MAX),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        cluster_version: status.cluster_version,
        supported_version: CLUSTER_VERSION,
        release: env!("CARGO_PKG_VERSION").to_owned(),
        catch_up_to: about.catch_up.and_then(|progress| progress.total),
        catch_up_rate: about.catch_up.map(|progress| progress.rate.round() as u64),
        catch_up_seconds: about.catch_up.and_then(|progress| Some(progress.time_left()?.as_secs())),
        keys_refused_by: about.refusals.of_our_keys(refusals_within),
        refuses_keys_of: about.refusals.of_their_keys(refusals_within),
        rehearsal: replica.chat().cluster.is_rehearsal(),
        restored: replica.chat().cluster.fork().map(|fork| RestoredStatus {
            index: fork.index,
            digest: fork.digest.to_string(),
            until: timestamp::format(fork.until),
        }),
        archive: None,
        details: None,
    }
}

/// Returns what only operators and services learn with a status.
pub(super) fn details(now: Now, replica: &Replica, live: &Live, about: &About) -> StatusDetails {
    let chat = replica.chat();
    let mut details = StatusDetails::default();
    details.clock = replica.clock_state(now).into();
    details.serving = about.is_serving;
    details.files = about.files.clone();
    details.log = about.log.clone();
    details.disk_full = about.is_disk_full;
    details.disk_reserve = about.disk.last().is_some_and(|disk| Room::of(disk).is_used_up());
    details.folder_gone = about.is_folder_gone;
    details.set_aside = about.was_set_aside && chat.last_applied() == 0;
    details.places = chat.administration.archive_places().map(str::to_owned).collect();
    details.inherited_places =
        details.places.iter().filter(|it| !administration::is_known_place(chat, it)).cloned().collect();
    details.archivers = about.archivers.reports(now.instant, chat);
    details.reach = Some(about.gateways.reachability(now.instant));
    details.panics = papo_service::contained_panics();
    details.elections = about.elections.recent().to_vec();
    details.calls_problem.clone_from(&about.calls_problem);
    details.mail_problem = live.mail.mail_problem().map(str::to_owned);
    details
}

/// Returns the one report for which a [`Status`] has room. Only the coordinator can expect to hear of every place.
pub(super) fn worst_archive(status: &Status) -> Option<ArchiveStatus> {
    let mut places = papo_status::places(&[status]);
    places.retain(|place| status.role == Role::Coordinator || place.flaw != Some(Flaw::Unheard));
    papo_status::worst(&places).map(|place| place.archive.clone())
}

/// The status as an operator gets it.
pub(super) fn full_status(now: Now, replica: &Replica, live: &Live, about: &About) -> Status {
    Status {
        details: Some(details(now, replica, live, about)),
        ..status(now, replica, about, Sender::Operator)
    }
}

#[cfg(test)]
mod tests {
    use papo_chat::NameResolver;
    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::log::{Entry, Name, Payload, RequestId, Salt};
    use papo_protocol::operation::{CreateChannel, Login, SendToChannel};
    use papo_protocol::{ConversationName, ConversationTopic, Operation};

    use super::*;

    /// Returns a log in which `geral` is created at index 1, followed by these operations.
    fn log(operations: impl IntoIterator<Item = Operation>) -> (ChatState, Vec<Entry>) {
        let mut chat = ChatState::new();
        let mut names = NameResolver::default();
        let ana = Name { display: "ana".to_owned(), key: "ana".to_owned() };
        let geral = Name { display: "geral".to_owned(), key: "geral".to_owned() };
        let create = Operation::from(CreateChannel { private: false, channel: geral.into() });
        let entries = (1..).zip([create].into_iter().chain(operations)).map(|(index, operation)| {
            let salt = Salt([7; 16]);
            let (author, payload) = names.resolve(&chat, index, Some(&ana), Payload::Chat(operation), salt);
            let entry = Entry {
                is_authenticated: false,
                index,
                epoch: 1,
                lamport: Lamport::new(index),
                time: WallTime::UNIX_EPOCH,
                author,
                request_id: Some(RequestId::Client(format!("id{index}"))),
                payload,
            };
            chat.apply(&entry);
            entry
        });
        let entries = entries.collect();
        (chat, entries)
    }

    fn said(message: &str) -> Operation {
        let geral = Name { display: "geral".to_owned(), key: "geral".to_owned() };
        SendToChannel::new(geral.into(), message.into()).into()
    }

    #[test]
    fn exports_hide_the_request_id_of_a_login() {
        let (chat, log) = log([said("oi"), Login::default().into()]);
        let shown = |at: usize| chat.exported(&log[at]).expect("everybody may see it").0.request_id;
        assert_eq!(shown(1).as_deref(), Some("id2"), "what was said is known by its id");
        assert_eq!(shown(2), None);
    }

    /// Asks for a page of a conversation of 200 messages of 8 KiB, at indices 2 to 201.
    fn long(asked: PageRange) -> (Vec<Message>, bool) {
        let (chat, mut log) = log((0..200).map(|_| said(&"m".repeat(8192))));
        let page = TimelinePage { entries: log.split_off(1), previous: 0, more: false, applied: 201 };
        match history(&chat, &page, asked) {
            Answer::History(HistoryPage { messages, more }) => (messages, more),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_long_page_read_backwards_keeps_the_newest_messages() {
        for asked in [PageRange::Newest, PageRange::Before(202)] {
            let (messages, more) = long(asked);
            let (first, last) = (&messages[0], &messages[messages.len() - 1]);
            assert_eq!(last.record.index, 201, "{asked:?}");
            assert!(more && first.record.index > 2, "the page is too long to be sent whole");
            assert_eq!(first.previous, Some(first.record.index - 1), "it leads to what is not on it");
        }
    }

    #[test]
    fn a_long_page_read_forwards_keeps_the_oldest_messages() {
        for asked in [PageRange::After(0), PageRange::Between { after: 0, before: 202 }] {
            let (messages, more) = long(asked);
            assert_eq!((messages[0].record.index, messages[0].previous), (2, Some(0)), "{asked:?}");
            assert!(more && messages[messages.len() - 1].record.index < 201);
        }
    }

    fn page(up_to: Index, applied: Index, until: Option<Index>) -> SyncPage {
        let (chat, log) = log((0..8).map(|_| said("oi")));
        let since =
            Since { entries: vec![log[4].clone(), log[8].clone()], restored: None, up_to, more: false };
        let topics = SyncTopics {
            channels: Vec::new(),
            inbox: ConversationTopic::public(ConversationName::User("ana".to_owned())),
            until,
        };
        match sync(&chat, &since, applied, topics) {
            Answer::Sync(page) => page,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_sync_page_ends_at_the_index_of_its_list_of_channels() {
        let page = page(12, 7, None);
        let indices: Vec<Index> = page.messages.iter().map(|message| message.record.index).collect();
        assert_eq!(indices, [5], "what is beyond may not be all that was said in the user's channels");
        assert_eq!((page.upto, page.more), (7, true));
    }

    #[test]
    fn a_sync_page_that_leaves_out_a_channel_is_not_the_last() {
        let page = page(12, 12, Some(10));
        assert_eq!((page.messages.len(), page.upto, page.more), (2, 10, true));
    }

    #[test]
    fn a_sync_page_that_is_not_cut_is_the_last() {
        let page = page(12, 10, None);
        assert_eq!((page.messages.len(), page.upto, page.more), (2, 10, false));
    }
}
