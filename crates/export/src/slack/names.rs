//! The nearest names that Slack, Mattermost and their importers allow.

use std::collections::HashSet;

use papo_protocol::search::Words;

use crate::model::Kind;
use crate::paths::safe_name;

/// Mattermost takes 64, and a key may be added.
pub(super) const NAME_LETTERS: usize = 50;
/// Every team of Mattermost begins with these channels, and all its people are in them.
const DEFAULT_CHANNEL_NAMES: [&str; 2] = ["town-square", "off-topic"];

/// How each letter is written in ASCII, once it has lost its case and its accents. A table of all scripts would take half a megabyte.
const SPELLINGS: &str = "ðd þth ŋng ŧt əa ɛe ɔo \
    аa бb вv гg ґg дd ђdj еe єye жzh зz ѕdz иi іi јj кk лl љlj мm нn њnj оo пp рr сs тt ћc уu фf хkh цts чch џdz шsh щshch ыy эe юyu яya \
    әa ғg қq ңng өo ұu үu һh \
    αa βv γg δd εe ζz ηi θth ιi κk λl μm νn ξx οo πp ρr σs τt υy φf χch ψps ωo";

pub(super) fn user_name(name: &str) -> String {
    let name = reduced(&name.replace(' ', "."));
    let name = name.trim_start_matches(['.', '_', '-']).trim_end_matches('.');
    if name.is_empty() { "user" } else { name }.to_owned()
}

/// Importers must leave the name as it is. Mattermost merges the channels whose names become equal, private ones too.
pub(super) fn channel_name(name: &str, kind: Kind) -> String {
    let name = reduced(&name.replace(' ', "-")).replace('.', "-");
    let name = name.trim_matches(['_', '-']);
    let would_open = kind != Kind::Public && DEFAULT_CHANNEL_NAMES.contains(&name);
    if name.is_empty() {
        "channel".to_owned()
    } else if name.len() == 1 || safe_name(name) != name || would_open {
        format!("channel-{name}")
    } else {
        name.to_owned()
    }
}

/// Case does not count, because some file systems ignore it.
pub(super) fn make_unique(name: &mut String, key: &str, taken: &mut HashSet<String>) {
    while !taken.insert(name.to_lowercase()) {
        name.extend(["-", &key.to_lowercase()]);
    }
}

/// Keeps `._-`, and the digits and letters as the search folds them.
fn reduced(name: &str) -> String {
    let mut reduced = String::new();
    for part in name.split_inclusive(['.', '_', '-']) {
        for word in Words::of(part).iter() {
            for letter in word.folded.replace("ου", "ou").chars() {
                reduced.extend(letter.is_ascii().then_some(letter));
                reduced.extend(SPELLINGS.split(' ').find_map(|spelling| spelling.strip_prefix(letter)));
            }
        }
        reduced.extend(part.chars().next_back().filter(|last| "._-".contains(*last)));
    }
    reduced.truncate(NAME_LETTERS);
    reduced
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_stays_recognisable() {
        for (name, expected) in [
            ("Zé D'Ávila", "ze.davila"),
            ("Łukasz", "lukasz"),
            ("Søren Weiß", "soren.weiss"),
            ("Þór", "thor"),
            ("Đặng", "dang"),
            ("Иван Щукин", "ivan.shchukin"),
            ("Ольга", "olga"),
            ("Νίκος Λουκάς", "nikos.loukas"),
            ("_ci-bot_2", "ci-bot_2"),
            ("田中 Taro", "taro"),
            ("田中 太郎", "user"),
        ] {
            assert_eq!(user_name(name), expected);
        }
        assert_eq!(channel_name("Общий Straße", Kind::Public), "obshchii-strasse");
    }
}
