use papo_client::Signal;
use papo_client::operation::{React, SetRetention};
use papo_client::query::{ChannelAge, RetentionAges};

use super::*;

/// The settings that were sent, each with its channel.
fn sent(harness: &Harness) -> Vec<(Option<String>, u32)> {
    let setting = |(_, ask): &(RequestId, Ask)| match ask {
        Ask::Do(Operation::SetRetention(it)) => {
            Some((it.channel.as_ref().map(|channel| channel.display().to_owned()), it.days))
        }
        _ => None,
    };
    harness.notes.asked.borrow().iter().filter_map(setting).collect()
}

#[test]
fn an_age_is_sent_only_once_it_is_valid_and_confirmed() {
    let mut harness = Harness::in_geral(true);
    for (typed, told) in [
        ("/retencao 30", "Para confirmar: /retencao 30 geral"),
        ("/retenção 6 meses", "com mais de 6 dia(s)"),
        ("/retention 30 tudo", "Para confirmar: /retencao 30 geral"),
        ("/retencao-do-chat 30 geral", "Para confirmar: /retencao-do-chat 30 tudo"),
        ("/retencao 0 geral", "não é um número de dias"),
        ("/retencao -1 geral", "não é um número de dias"),
        ("/retencao 1.5 geral", "não é um número de dias"),
        ("/retencao 1y geral", "não é um número de dias"),
        ("/retencao 2592000 geral", "de 1 a 36500"),
    ] {
        harness.enter(typed);
        let lines = harness.lines();
        assert!(lines[0].contains(told), "{typed}: {lines:?}");
    }
    assert!(sent(&harness).is_empty());
    for typed in ["/retencao 30d #Geral", "/retention off", "/chat-retention 90 everything"] {
        harness.enter(typed);
    }
    let geral = || Some("geral".to_owned());
    assert_eq!(sent(&harness), [(geral(), 30), (geral(), 0), (None, 90)]);
}

#[test]
fn the_ages_and_their_changes_are_shown() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/retencao");
    let channels = vec![ChannelAge { channel: "geral".to_owned(), title: None, days: 1 }];
    let ages = RetentionAges { days: 90, may_set: false, channels };
    harness.answer_all("retention_policy", &Answer::Read(QueryReply::RetentionPolicy(ages.into())));
    harness.deliver(20, "", SetRetention::new(Some("geral".into()), 7));
    assert_eq!(
        harness.lines(),
        [
            "* o chat todo apaga mensagens e arquivos depois de 90 dias; num canal, vale o prazo menor:",
            "  #geral: 1 dia",
            "* #geral: um operador mudou a retenção: mensagens e arquivos são apagados depois de 7 dias"
        ]
    );
}

#[test]
fn an_expired_text_is_never_quoted_again() {
    let mut harness = Harness::in_geral(true);
    harness.say(20, "bia", "geral", "antiga");
    harness.say(21, "bia", "jogos", "de outro canal");
    harness.lines();
    let before = "2020-01-01T00:00:00.000000Z".to_owned();
    let signal = Signal::Expired { channel: Some("geral".to_owned()), with: None, before };
    harness.tell(Event::Signal(signal.clone()));
    harness.tell(Event::Signal(signal));
    for (index, target, channel) in [(22, 20, "geral"), (23, 21, "jogos")] {
        harness.deliver(
            index,
            "caio",
            React { channel: Some(channel.into()), ..React::new(target, "👍", false) },
        );
    }
    assert_eq!(
        harness.lines(),
        [
            "* #geral: a retenção apagou mensagens antigas que estão acima",
            "* #geral: caio reagiu com 👍 a ^a",
            "* #jogos: caio reagiu com 👍 a ^b “de outro canal”"
        ]
    );
}
