//! The examples that the web app's search of names is tested against too.

use papo_protocol::name_search::{NameQuery, fold};
use papo_protocol::search::Words;
use serde::Deserialize;

#[derive(Deserialize)]
struct Examples {
    folded: Vec<(String, String)>,
    /// What is typed, a name, and how it fits if typos are forgiven.
    fits: Vec<(String, String, Option<String>)>,
}

fn examples() -> Examples {
    serde_json::from_str(include_str!("../../../../testing/web/names.json")).unwrap()
}

#[test]
fn the_letters_of_names_are_folded_as_those_of_messages() {
    let words = |text: &str| Words::of(text).iter().map(|word| word.folded.to_owned()).collect::<Vec<_>>();
    for (name, folded) in examples().folded {
        assert_eq!(fold(&name), folded, "{name}");
        assert_eq!(words(&name), words(&folded), "{name}");
    }
}

#[test]
fn a_name_is_found_by_its_words_in_any_order() {
    for (typed, name, expected) in examples().fits {
        let (query, folded) = (NameQuery::new(&typed), fold(&name));
        let fit = query.fit(&folded).or_else(|| query.near_fit(&folded));
        assert_eq!(fit.map(|fit| format!("{fit:?}")), expected, "{typed} for {name}");
    }
}
