use papo_protocol::search::Phrase;
use proptest::prelude::*;

use super::pieces::pieces;
use super::{forms, pairs};

#[derive(Debug, PartialEq)]
enum Match {
    None,
    Beginning,
    Word,
}

/// How a piece matches a text, with what plain search finds.
fn matched(piece: &str, text: &str) -> Match {
    let forms = forms(piece);
    let find = |phrase: &Phrase| phrase.find_in(text);
    if Phrase::of(piece).variants(piece).iter().chain(&forms.spellings).find_map(find).is_some() {
        return Match::Word;
    }
    match forms.stems.iter().find_map(find) {
        Some(span) if forms.has_same_stem(&text[span.clone()]) => Match::Word,
        Some(_) => Match::Beginning,
        None => Match::None,
    }
}

fn assert_both_ways(table: &str) {
    for (one, other) in pairs(table) {
        assert_eq!(matched(one, other), Match::Word, "{one} in {other}");
        assert_eq!(matched(other, one), Match::Word, "{other} in {one}");
    }
}

#[test]
fn regular_forms_find_each_other() {
    assert_both_ways("happy/happier trabalhar/trabalhávamos");
    assert_both_ways("Rechnungen/Rechnung bestellen/bestellt Häuser/Haus kaufen/gekauft");
    assert_both_ways("einrichten/eingerichtet einrichten/einzurichten ändern/geändert");
    assert_both_ways("canciones/canción cancelar/canceló luz/luces buscar/busqué empezar/empieza");
    assert_both_ways("envoyer/envoyé envoyer/envoie journaux/journal parler/parlent répondre/répondu");
    assert_both_ways("ошибка/ошибку ошибка/ошибок встреча/встрече список/списке база/базы новый/новая");
    assert_both_ways("送る/送りました 送る/送った 読む/読んで 食べる/食べない 見る/見ました 行く/行った");
    assert_both_ways("高い/高かった わかる/わかりました できる/できません おいしい/おいしかった");
}

#[test]
fn accents_may_be_left_out() {
    assert_both_ways("envoyees/envoyer configuracion/configuró recibio/recibir отчет/отчёте отчёты/отчета");
}

#[test]
fn spellings_find_each_other_with_their_forms() {
    assert_both_ways("Pruefung/Prüfung Pruefungen/Prüfung Groesse/Größe fuer/für Strassen/Straße");
    assert_both_ways("colours/colored organise/organization centre/centers colourise/colorize grey/gray");
    assert_both_ways("licence/license analysed/analyze catalogue/catalogs traveller/traveler");
    assert_both_ways("acção/ações facto/fatos projecto/projeto óptimo/ótima actualizar/atualizado");
    assert_both_ways("サーバー/サーバ ｻｰﾊﾞｰ/サーバ ヴァージョン/バージョン ライヴ/ライブ");
    assert_both_ways("インターフェイス/インタフェース 申し込/申込");
}

#[test]
fn other_words_are_not_found() {
    let table = "four/for hour/hor fact/fat guest/gust does/dos prize/prise filled/filed note/not opt/open \
        theme/them content/control カレー/カレンダー 送る/送信 送る/放送の v1234/v123";
    for (piece, text) in pairs(table) {
        assert_eq!(matched(piece, text), Match::None, "{piece} in {text}");
    }
}

#[test]
fn a_mere_beginning_or_a_short_stem_is_a_weak_match() {
    for (piece, text) in pairs("passes/password Rechnungen/Rechnungshof wine/win やる/やった") {
        assert_eq!(matched(piece, text), Match::Beginning, "{piece} in {text}");
    }
}

#[test]
fn what_plain_search_finds_costs_no_further_phrase() {
    for piece in ["backup", "the", "42", "会議", "🎉"] {
        let forms = forms(piece);
        assert_eq!([forms.spellings, forms.stems].concat(), [], "{piece}");
    }
}

#[test]
fn a_term_is_split_into_useful_pieces() {
    for (typed, expected) in [
        ("(getUserId),", "getUserId"),
        ("kubuntu-desktop?", "kubuntu desktop"),
        ("l'erreur", "l erreur"),
        ("?!", ""),
        (":tada:", ":tada:"),
        ("会議資料", "会議 議資 資料"),
        ("サーバーのlogと本を送りましたか？", "サーバー log 本 送りましたか"),
        ("ねこの写真を確認します", "ねこ 写真 確認 します"),
        ("打ち合わせ", "打ち合 合わせ"),
        ("회의를", "회의 의를"),
        ("ประชุม", "ประ ระชุ ะชุม"),
    ] {
        assert_eq!(pieces(typed).join(" "), expected);
    }
}

#[test]
fn a_long_term_keeps_all_its_pieces_and_a_huge_word_has_no_stems() {
    assert_eq!(pieces(&String::from_iter(('一'..).take(64))).len(), 63);
    assert_eq!(forms(&"Prüfungen".repeat(1000)).stems, []);
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn any_term_gives_few_phrases_and_no_empty_one(
        typed in "\\PC{0,12}|[a-zäéßç]{0,9}|[а-яё]{0,9}|(ge|ue|ae|our|ise|ph|en|ü){1,9}|[送申しるっのーヴァバタﾞゟ㍿½ำa:]{0,9}",
    ) {
        for piece in pieces(&typed) {
            prop_assert!(!Phrase::of(piece).words.is_empty());
            let forms = forms(piece);
            prop_assert!(!forms.has_same_stem(""));
            let phrases = [forms.spellings, forms.stems].concat();
            prop_assert!(phrases.len() <= 12);
            for Phrase { words } in phrases {
                prop_assert!(!words.is_empty() && words.iter().all(|word| !word.folded.is_empty()));
            }
        }
    }
}
