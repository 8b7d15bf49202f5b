//! The coordinator gives each name exactly one id, in any spelling, even while little of the log is applied.

use papo_protocol::log::{Index, Name, NameKind, NameRef, Payload};
use papo_protocol::operation::{CreateBot, SendToChannel};
use proptest::prelude::*;

use super::support::{any_log_of, any_payload, any_user, name, replay, salt};
use crate::{ChatState, NameResolver};

/// Returns the author and the payload as a coordinator would put them into the next entry.
fn resolve(
    names: &mut NameResolver,
    state: &ChatState,
    author: &Name,
    payload: Payload,
) -> (NameRef, Payload) {
    names.resolve(state, 1_000, Some(author), payload, salt(1_000))
}

#[test]
fn a_new_name_is_introduced_once_for_all_its_spellings() {
    let (state, mut names) = (ChatState::new(), NameResolver::default());
    let mut author =
        |index: Index, name: Name| names.resolve(&state, index, Some(&name), Payload::Noop, salt(index)).0;
    assert!(matches!(author(1, name("Ana")), NameRef::New(_)));
    assert_eq!(author(2, name("ANA")), NameRef::ById(1));
    assert!(matches!(author(3, name("bob")), NameRef::New(_)));
    let folded_by_other_tables = Name { display: "Ana".to_owned(), key: "äna".to_owned() };
    assert_eq!(author(4, folded_by_other_tables), NameRef::ById(1));
}

#[test]
fn a_new_author_does_not_share_an_id_with_the_bot_that_they_ask_for() {
    let (state, mut names) = (ChatState::new(), NameResolver::default());
    let bot = Payload::Chat(CreateBot { name: name("robo").into() }.into());
    names.resolve(&state, 1, Some(&name("ana")), bot, salt(1));
    let ids = ["ana", "robo"].map(|user| names.id_of(&state, NameKind::User, &name(user)));
    assert_eq!(ids, [Some(1), None]);
}

#[test]
fn a_message_to_a_name_that_nothing_has_enters_the_log_without_its_text() {
    let (state, mut names) = (ChatState::new(), NameResolver::default());
    let message = Payload::Chat(SendToChannel::new(NameRef::from(name("missing")), "oi".into()).into());
    let (_, logged) = resolve(&mut names, &state, &name("ana"), message);
    assert_eq!(logged.operation().and_then(|it| it.text()).map(|text| text.as_str()), Some(None));
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    /// The new coordinator learns names that are not applied yet from the entries that introduce them.
    #[test]
    fn a_new_coordinator_gives_the_same_ids_as_one_that_has_applied_everything(
        log in any_log_of(Just(None), any_payload()),
        applied in any::<prop::sample::Index>(),
        (author, payload) in (any_user(), any_payload()),
    ) {
        let (applied, open) = log.split_at(applied.index(log.len()));
        let (state, _) = replay(applied);
        let mut names = NameResolver::default();
        open.iter().for_each(|entry| names.learn(entry));

        let (whole, _) = replay(&log);
        let author = name(author);
        prop_assert_eq!(
            resolve(&mut names, &state, &author, payload.clone()),
            resolve(&mut NameResolver::default(), &whole, &author, payload)
        );
    }
}
