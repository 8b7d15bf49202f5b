//! Every message decodes to the value that was encoded.

use std::borrow::Cow;

use papo_fuzz::samples;
use papo_protocol::operation::OperationReply;
use papo_protocol::query::Query;
use papo_protocol::wire::envelope::{
    Dispatch, Ordered, ServidorHeartbeat, State, ToBroker, ToServidor, Trust,
};
use papo_protocol::wire::publication::{Announcement, Publication, Tip};
use papo_protocol::wire::reply::{
    Answer, ExportPage, Failure, HistoryPage, MemberStatus, Message, PeerStatus, Reply, Role, Status,
    SyncPage, size_bound,
};
use papo_protocol::wire::request::{Request, service_of};
use papo_protocol::wire::{Service, admin, peer, referencia};
use papo_protocol::{ChannelInfo, ConversationTopic, Delivery, Operation};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use strum::VariantArray;

use crate::values::{clock, message, name, reasons, record, request, time, to};

fn paged() -> impl Strategy<Value = Message> {
    (record(), option::of(any::<u64>())).prop_map(|(record, previous)| Message { record, previous })
}

fn status() -> impl Strategy<Value = Status> {
    let role =
        select(vec![Role::Coordinator, Role::Follower, Role::Learner, Role::Candidate, Role::Starting]);
    let member = (name(), any::<u64>()).prop_map(|(name, rank)| MemberStatus {
        disk: name.to_uppercase(),
        name,
        rank,
    });
    let peer = (name(), any::<bool>(), any::<u64>()).prop_map(|(name, alive, index)| PeerStatus {
        address: format!("{name}:5570"),
        name,
        alive,
        index,
    });
    (name(), role, vec(member, 0..4), vec(peer, 0..4), any::<i64>(), any::<u64>()).prop_map(
        |(name, role, members, peers, offset, last)| Status {
            name,
            role,
            members,
            peers,
            clock_offset_ns: offset,
            last,
            version: "0.1.0".to_owned(),
            ..Status::default()
        },
    )
}

fn done() -> impl Strategy<Value = Answer> {
    let word = || option::of(message());
    let services = Service::all().filter(|service| Operation::WIRE_NAMES.contains(&service.as_str()));
    (select(services.collect::<Vec<_>>()), "[a-zA-Z]{0,9}", vec(word(), 7)).prop_map(
        |(service, status, mut words)| {
            let mut word = || words.pop().expect("there are seven");
            let admin = status.len() % 2 == 1;
            let done = OperationReply {
                status: status.into(),
                message: word().map(Cow::Owned),
                user: word(),
                session: word(),
                admin,
                cluster: word(),
                channel: word(),
                title: word(),
                subject: word(),
                ..OperationReply::default()
            };
            Answer::Done(service, done)
        },
    )
}

fn answer() -> impl Strategy<Value = Answer> {
    prop_oneof![
        done(),
        (select(Query::WIRE_NAMES), name(), name(), message(), any::<u64>()).prop_filter_map(
            "it is answered with records",
            |(service, channel, user, text, index)| {
                samples::query_reply(service, &channel, &user, &text, index).map(Answer::from)
            }
        ),
        vec(name(), 0..40).prop_map(Answer::Users),
        vec(name(), 0..40).prop_map(Answer::Channels),
        (0..4u32).prop_map(|version| Answer::Features(papo_protocol::wire::reply::Features::at(version))),
        (name(), option::of(message()), option::of(name()), any::<bool>(), vec(name(), 0..40)).prop_map(
            |(channel, subject, owner, private, users)| {
                Answer::About(Box::new(ChannelInfo {
                    channel,
                    subject,
                    owner,
                    private,
                    users,
                    ..ChannelInfo::default()
                }))
            }
        ),
        (vec(paged(), 0..20), any::<bool>())
            .prop_map(|(messages, more)| Answer::History(HistoryPage { messages, more })),
        (vec(paged(), 0..20), any::<bool>(), option::of(any::<u64>()), any::<u64>(), vec(topic(), 0..5))
            .prop_map(|(messages, more, restored, upto, channels)| {
                let inbox = channels.last().cloned();
                Answer::Sync(SyncPage { messages, more, restored, upto, channels, inbox })
            }),
        message().prop_map(|invitation| Answer::Invitation(invitation.into())),
        (vec(record(), 0..20), any::<bool>(), any::<u64>()).prop_map(|(entries, more, upto)| Answer::Export(
            ExportPage { provenance: Vec::new(), remnants: Vec::new(), entries, more, upto }
        )),
        status().prop_map(|status| Answer::Status(Box::new(status))),
    ]
}

fn failure() -> impl Strategy<Value = Failure> {
    (option::of(select(Service::all().collect::<Vec<_>>())), select(reasons()), option::of(message()))
        .prop_map(|(service, reason, text)| match text {
            Some(text) => Failure::explained(service, reason, text),
            None => Failure::new(service, reason),
        })
}

pub(crate) fn reply() -> impl Strategy<Value = Reply> {
    let outcome = prop_oneof![3 => answer().prop_map(Ok), 1 => failure().prop_map(Err)];
    (time(), clock(), any::<u64>(), outcome).prop_map(|(time, clock, index, answer)| Reply {
        time,
        clock,
        index,
        answer,
    })
}

fn secret() -> impl Strategy<Value = Option<String>> {
    option::of("[0-9a-f]{32}")
}

fn topic() -> impl Strategy<Value = ConversationTopic> {
    (to(), secret()).prop_map(|(of, secret)| ConversationTopic { of, secret })
}

pub(crate) fn publication() -> impl Strategy<Value = Publication> {
    prop_oneof![
        (record(), any::<u64>(), secret()).prop_filter_map("nobody sees it", |(record, previous, secret)| {
            let topic = ConversationTopic { of: record.conversation()?, secret };
            let delivery = Delivery { record, topic, previous, copy: None, aliases: Vec::new() };
            Publication::all_of(delivery).pop().map(|(publication, _)| publication)
        }),
        (topic(), option::of(name()), name(), option::of(any::<u64>()), any::<prop::sample::Index>())
            .prop_map(|(topic, channel, user, thread, kind)| {
                Publication::Signal(
                    topic,
                    kind.get(&samples::signals(channel.as_deref(), &user, thread)).clone(),
                )
            }),
        (topic(), any::<u64>(), time(), clock()).prop_map(|(of, index, time, clock)| Publication::Tip(Tip {
            of,
            index,
            time,
            clock
        })),
        (name(), any::<u64>(), time(), clock()).prop_map(|(coordinator, epoch, time, clock)| {
            Publication::Coordinator(Announcement {
                coordinator,
                epoch,
                since: (epoch % 2 == 0).then_some(time),
                time,
                clock,
            })
        }),
    ]
}

pub(crate) fn to_servidor() -> impl Strategy<Value = ToServidor> {
    prop_oneof![
        (any::<[u64; 4]>(), any::<u32>(), vec(any::<u8>(), 0..50)).prop_map(
            |([ticket, incarnation, counter, seen], deadline_ms, payload)| ToServidor::Dispatch {
                dispatch: Dispatch {
                    ticket,
                    incarnation,
                    counter,
                    seen,
                    deadline_ms,
                    trust: [
                        Trust::None,
                        Trust::Key,
                        Trust::OpenMode,
                        Trust::ClientKey,
                        Trust::NoKey,
                        Trust::Gateway { keyless: None },
                        Trust::Gateway { keyless: Some(true) },
                        Trust::Gateway { keyless: Some(false) }
                    ][(seen % 8) as usize]
                },
                payload,
            }
        ),
        any::<u64>().prop_map(|incarnation| ToServidor::Welcome { incarnation }),
    ]
}

pub(crate) fn to_broker() -> impl Strategy<Value = ToBroker> {
    let state = select(vec![State::Serving, State::Draining, State::Unavailable, State::ReadOnly]);
    let ordered = select(vec![Ordered::No, Ordered::Unknown]);
    prop_oneof![
        (state, any::<bool>(), any::<[u64; 2]>(), name()).prop_map(
            |(state, coordinates, [incarnation, index], name)| {
                ToBroker::Heartbeat(ServidorHeartbeat { state, coordinates, incarnation, index, name })
            }
        ),
        (any::<[u64; 2]>(), vec(any::<u8>(), 0..50))
            .prop_map(|([ticket, index], payload)| ToBroker::Answer { ticket, index, payload }),
        (any::<u64>(), ordered).prop_map(|(ticket, ordered)| ToBroker::Elsewhere { ticket, ordered }),
    ]
}

pub(crate) fn referencia_request() -> impl Strategy<Value = referencia::ReferenciaRequest> {
    prop_oneof![
        (name(), "[a-z0-9.-]{1,30}:[0-9]{1,5}", option::of(any::<u64>())).prop_map(
            |(user, p2p_address, rank)| referencia::ReferenciaRequest::Rank { user, p2p_address, rank }
        ),
        name().prop_map(|user| referencia::ReferenciaRequest::Heartbeat { user }),
        Just(referencia::ReferenciaRequest::List),
    ]
}

pub(crate) fn referencia_reply() -> impl Strategy<Value = referencia::ReferenciaReply> {
    let listed = (name(), any::<u64>(), "[a-z]{1,9}:5570")
        .prop_map(|(name, rank, address)| referencia::Listed { name, rank, address });
    prop_oneof![
        any::<u64>().prop_map(referencia::ReferenciaReply::Rank),
        Just(referencia::ReferenciaReply::Heartbeat),
        vec(listed, 0..5).prop_map(referencia::ReferenciaReply::List),
        (select(vec!["rank", "heartbeat", "erro"]), any::<bool>(), message()).prop_map(
            |(service, unknown_servidor, description)| referencia::ReferenciaReply::Refused {
                service: service.to_owned(),
                unknown_servidor,
                description
            }
        ),
    ]
}

pub(crate) fn admin_request() -> impl Strategy<Value = admin::AdminRequest> {
    let change = prop_oneof![name().prop_map(admin::Change::Admit), name().prop_map(admin::Change::Dismiss)];
    prop_oneof![
        1 => Just(admin::AdminRequest::Members),
        1 => Just(admin::AdminRequest::FinishUpgrade),
        3 => ("[!-~]{1,64}", change).prop_map(|(request_id, change)| admin::AdminRequest::Change { request_id, change }),
    ]
}

fn membership() -> impl Strategy<Value = admin::Membership> {
    let role =
        select(vec![Role::Coordinator, Role::Follower, Role::Learner, Role::Candidate, Role::Starting]);
    let servidor = (name(), any::<[bool; 3]>(), any::<[u64; 2]>(), "[0-9a-f]{0,32}", "[a-z]{0,9}:5570")
        .prop_map(|(name, [is_voter, desired, alive], [rank, index], disk, address)| admin::MemberStatus {
            name,
            is_voter,
            desired,
            alive,
            rank,
            disk,
            index,
            address,
            supported_version: u32::from(alive),
        });
    (name(), role, name(), any::<[u64; 4]>(), vec(servidor, 0..8)).prop_map(
        |(name, role, coordinator, [epoch, cluster_version, commit, applied], servidores)| {
            admin::Membership {
                cluster: name.to_lowercase(),
                name,
                role,
                coordinator,
                epoch,
                cluster_version,
                commit,
                applied,
                servidores,
            }
        },
    )
}

/// An answer, and the service that it answers to.
pub(crate) fn admin_reply() -> impl Strategy<Value = (&'static str, admin::AdminReply)> {
    let change = || select(vec!["admit", "dismiss"]);
    prop_oneof![
        membership().prop_map(|membership| ("members", admin::AdminReply::Members(Box::new(membership)))),
        (change(), any::<u64>()).prop_map(|(service, index)| (service, admin::AdminReply::Agreed(index))),
        (change(), select(admin::Reason::VARIANTS.to_vec()))
            .prop_map(|(service, reason)| (service, admin::AdminReply::Refused(reason))),
    ]
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn requests(request in request()) {
        let bytes = request.encode();
        prop_assert_eq!(service_of(&bytes), Ok(request.service()));
        prop_assert_eq!(Request::decode(&bytes), Ok(request));
    }

    #[test]
    fn replies(reply in reply()) {
        prop_assert_eq!(Reply::decode(&reply.encode()), Ok(reply));
    }

    #[test]
    fn publications(publication in publication()) {
        let (topic, payload) = publication.encode();
        prop_assert_eq!(Publication::decode(&topic, &payload), Ok(publication));
    }

    #[test]
    fn envelopes_to_a_servidor(envelope in to_servidor()) {
        prop_assert_eq!(ToServidor::decode(envelope.clone().encode()), Ok(envelope));
    }

    #[test]
    fn envelopes_to_a_broker(envelope in to_broker()) {
        prop_assert_eq!(ToBroker::decode(envelope.clone().encode()), Ok(envelope));
    }

    #[test]
    fn requests_to_the_referencia(request in referencia_request(), time in time(), clock in clock()) {
        prop_assert_eq!(referencia::ReferenciaRequest::decode(&request.encode(time, clock)), Ok((request, clock)));
    }

    #[test]
    fn replies_of_the_referencia(reply in referencia_reply(), time in time(), clock in clock()) {
        prop_assert_eq!(referencia::ReferenciaReply::decode(&reply.encode(time, clock)), Ok((reply, clock)));
    }

    #[test]
    fn questions_about_members(request in admin_request(), now in time(), clock in clock()) {
        prop_assert_eq!(admin::AdminRequest::decode(&request.encode(now, clock)), Ok((request, clock)));
    }

    #[test]
    fn answers_about_members((service, reply) in admin_reply(), now in time(), clock in clock()) {
        prop_assert_eq!(admin::AdminReply::decode(&reply.encode(service, now, clock)), Ok(reply));
    }

    #[test]
    fn the_old_maps_between_servidores(rank in any::<u64>(), agreed in time(), now in time(), clock in clock()) {
        for request in [peer::PeerRequest::Election { rank }, peer::PeerRequest::Clock] {
            let bytes = request.encode(now, clock);
            prop_assert_eq!(peer::PeerRequest::decode(&bytes), Ok((request, clock)));
        }
        for reply in [peer::PeerReply::Election, peer::PeerReply::NoElection, peer::PeerReply::Clock { time: agreed }] {
            prop_assert_eq!(peer::PeerReply::decode(&reply.encode(now, clock)), Ok((reply, clock)));
        }
    }

    #[test]
    fn the_bound_on_the_size_of_a_page_holds(messages in vec(paged(), 0..20), entries in vec(record(), 0..20)) {
        let bound: usize = messages.iter().map(|message| size_bound(&message.record)).sum();
        let size = size_of(Answer::History(HistoryPage { messages, more: true }));
        prop_assert!(size <= bound + 160);
        let bound: usize = entries.iter().map(size_bound).sum();
        let size = size_of(Answer::Export(ExportPage { provenance: Vec::new(), remnants: Vec::new(), entries, more: true, upto: u64::MAX }));
        prop_assert!(size <= bound + 160);
    }
}

fn size_of(answer: Answer) -> usize {
    let time = papo_protocol::clock::WallTime::from_nanos(i64::MAX);
    let clock = papo_protocol::clock::Lamport::new(u64::MAX);
    Reply { time, clock, index: u64::MAX, answer: Ok(answer) }.encode().len()
}

/// Their keys share one map, and the random replies above need not draw every read.
#[test]
fn no_read_has_a_key_that_every_reply_has() {
    for service in Query::WIRE_NAMES {
        let keys = serde_json::json!(samples::query_reply(service, "geral", "ana", "oi", 7));
        for common in ["status", "timestamp", "clock", "index"] {
            assert!(keys.get(common).is_none(), "{service} has `{common}`");
        }
    }
}
