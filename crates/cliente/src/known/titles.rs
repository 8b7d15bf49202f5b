//! What people call channels that were renamed, and groups.

use std::collections::HashMap;

use papo_client::query::ChannelEntry;
use papo_protocol::wire::names;

/// The number of people by whom a group is named.
const NAMED: usize = 4;

#[derive(Clone, Debug)]
enum Title {
    Renamed(String),
    /// The other members.
    Group(String),
}

/// Titles, by the key of the channel's first name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Titles(HashMap<String, Title>);

impl Titles {
    /// Notes the present name of a channel: `None` if it has its first one.
    pub(crate) fn set(&mut self, channel: &str, title: Option<&str>) {
        match title {
            Some(title) => drop(self.0.insert(names::key(channel), Title::Renamed(title.to_owned()))),
            None if self.renamed(channel).is_some() => drop(self.0.remove(&names::key(channel))),
            None => {}
        }
    }

    /// Notes the members of a channel, if it is a group.
    pub(crate) fn learn_group(&mut self, entry: &ChannelEntry, me: &str) {
        if !entry.group {
            return;
        }
        let mut others: Vec<_> = entry.users.iter().map(String::as_str).filter(|user| *user != me).collect();
        others.sort_by_key(|user| names::key(user));
        let mut title = others[..others.len().min(NAMED)].join(",");
        if others.len() > NAMED {
            title += &format!(",+{}", others.len() - NAMED);
        }
        self.0.insert(names::key(&entry.channel), Title::Group(title));
    }

    /// The present name of a channel that was renamed.
    pub(crate) fn renamed(&self, channel: &str) -> Option<&str> {
        match self.0.get(&names::key(channel))? {
            Title::Renamed(title) => Some(title),
            Title::Group(_) => None,
        }
    }

    pub(crate) fn is_group(&self, channel: &str) -> bool {
        matches!(self.0.get(&names::key(channel)), Some(Title::Group(_)))
    }

    /// The channel as people see it: `#name`, or `@bia,caio` for a group.
    pub(crate) fn shown(&self, channel: &str) -> String {
        match self.0.get(&names::key(channel)) {
            Some(Title::Group(people)) => format!("@{people}"),
            Some(Title::Renamed(title)) => format!("#{title}"),
            None => format!("#{channel}"),
        }
    }

    /// Whether people see the channel by this name.
    pub(crate) fn is_present(&self, name: &str) -> bool {
        let key = names::key(name);
        self.0
            .get(&key)
            .is_none_or(|title| matches!(title, Title::Renamed(title) if names::key(title) == key))
    }

    /// The channel of the only group that is shown as `@people`.
    pub(crate) fn group(&self, people: &str) -> Option<&str> {
        let fits =
            |title: &Title| matches!(title, Title::Group(them) if names::key(them) == names::key(people));
        let mut groups = self.0.iter().filter(|(_, title)| fits(title));
        groups.next().filter(|_| groups.next().is_none()).map(|(channel, _)| channel.as_str())
    }
}
