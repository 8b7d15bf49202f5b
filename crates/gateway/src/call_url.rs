//! The address of a meeting service, and the rooms that are made from it.

use std::str::FromStr;

use url::Url;

use crate::random::random;

const ROOM: &str = "{room}";
const MAX_BYTES: usize = 2000;

/// A web address with `{room}` in the place of a room's name.
#[derive(Clone, Debug)]
pub struct CallUrl(String);

impl CallUrl {
    /// The address, with `{room}`.
    pub fn template(&self) -> &str {
        &self.0
    }

    /// Whether a link is the address of a room.
    pub(crate) fn has_room(&self, link: &str) -> bool {
        let room = self.0.find(ROOM).and_then(|start| link.get(start..start + 32));
        room.is_some_and(|room| self.0.replace(ROOM, room) == link)
    }

    /// Returns the address of a room whose name has 128 random bits. They are hexadecimal, because Jitsi ignores case.
    pub(crate) fn new_room(&self) -> String {
        self.0.replace(ROOM, &format!("{:032x}", u128::from_le_bytes(random())))
    }
}

impl FromStr for CallUrl {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let example = text.replace(ROOM, "room");
        let rest = example.strip_prefix("https://").or_else(|| example.strip_prefix("http://"));
        let url = Url::parse(&example)
            .ok()
            .filter(|_| rest.is_some_and(|rest| !rest.starts_with('/')))
            .ok_or("a whole address, as in https://meet.example.org or https://meet.example.org/{room}")?;
        if !url.username().is_empty() || url.password().is_some() {
            Err("an address without a user or a password, since everybody in a conversation sees it")
        } else if example.contains(['{', '}']) || text.matches(ROOM).count() > 4 {
            Err("an address whose only placeholder is {room}, at most four times")
        } else if example.contains(|it: char| it.is_whitespace() || it.is_control() || "<>\"`\\".contains(it))
        {
            Err("an address without spaces, quotes, backslashes or angle brackets: write a space as %20")
        } else if text.len() > MAX_BYTES {
            Err("an address of at most 2000 bytes")
        } else if text.contains(ROOM) {
            Ok(Self(text.to_owned()))
        } else if text.contains(['?', '#']) {
            Err("an address with {room} in the place of the room's name, since it has ? or #")
        } else {
            Ok(Self(format!("{}/{ROOM}", text.trim_end_matches('/'))))
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn only_its_own_rooms_are_recognized() {
        let url: CallUrl = "https://{room}.meet.example/{room}".parse().unwrap();
        assert!(url.has_room(&url.new_room()));
        assert!(!url.has_room(&url.new_room().replace("meet", "wiki")) && !url.has_room("https://é"));
    }

    #[test]
    fn a_base_address_gets_the_room_at_its_end() {
        for (text, template) in [
            ("https://meet.example", "https://meet.example/{room}"),
            ("http://meet.example:8000/team/", "http://meet.example:8000/team/{room}"),
            ("https://meet.example/?r={room}#muted", "https://meet.example/?r={room}#muted"),
        ] {
            assert_eq!(text.parse::<CallUrl>().unwrap().template(), template);
        }
    }

    #[test]
    fn a_bad_address_is_refused_with_its_cause() {
        for (text, cause) in [
            ("meet.example", "whole address"),
            ("javascript:alert(1)", "whole address"),
            ("https:///{room}", "whole address"),
            ("https://ana:secret@meet.example", "password"),
            ("https://meet.example/{channel}", "placeholder"),
            ("https://meet.example/a b", "spaces"),
            ("https://meet.example/?room=", "? or #"),
        ] {
            assert!(text.parse::<CallUrl>().unwrap_err().contains(cause), "{text}");
        }
    }

    proptest! {
        #[test]
        fn an_accepted_address_gives_new_rooms(text in r"https?://m\.example/(\{room\}|[/?#@:{}a]|\PC){0,8}|.{0,20}") {
            if let Ok(url) = text.parse::<CallUrl>() {
                prop_assert!(Url::parse(&url.new_room()).is_ok());
                prop_assert_ne!(url.new_room(), url.new_room());
            }
        }
    }
}
