//! Remembers and reports what becomes of channels that were public only within a team.

use papo_import_formats::records::Destination;
use papo_import_formats::{Audience, Conversation, Team};
use papo_service::Failure;

use super::conversations::Place;
use super::writer::{act, mark};
use super::{Job, Run};
use crate::here::Here;
use crate::id::Id;

impl Job {
    /// Applies the `--public-team` of earlier imports.
    pub(super) fn recall_public_teams(&mut self, here: &Here) {
        let teams = self.export.contents.teams.iter();
        let chosen = teams.filter(|team| here.moved.marks.contains_key(&self.id_of_choice(team)));
        let channels: Vec<_> = chosen.flat_map(|team| team.channels.clone()).collect();
        for id in channels {
            self.export.contents.conversations[id].audience = Audience::Public;
        }
    }

    fn id_of_choice(&self, team: &Team) -> Id {
        self.id("public team", &team.name)
    }
}

impl Run<'_> {
    pub(super) fn remember_public_teams(&mut self) -> Result<(), Failure> {
        for team in self.job.export.contents.teams.iter().filter(|team| team.is_chosen) {
            let id = self.job.id_of_choice(team);
            if !self.here.moved.marks.contains_key(&id) {
                self.writer.step(act(None, mark(id)))?;
            }
        }
        Ok(())
    }

    /// Whether the import, and not an operator, opens any of the export's channels to all members.
    pub(super) fn opens_channels(&self) -> bool {
        let is_opened = |conversation: &Conversation| {
            let [id, _] = self.ids_of(conversation);
            match self.here.moved.links.get(&id).map(|link| &self.here.channels[&link.name.key]) {
                Some(channel) => channel.is_public && !channel.was_made_public,
                None => !self.here.moved.marks.contains_key(&id),
            }
        };
        self.job
            .export
            .contents
            .conversations
            .iter()
            .filter(|it| it.audience == Audience::Public)
            .any(is_opened)
    }

    pub(super) fn tell_of_teams(&mut self, places: &[Option<Place>]) {
        let contents = &self.job.export.contents;
        for team in contents.teams.iter().filter(|team| !team.outsiders.is_empty()) {
            let mut outsiders: Vec<_> =
                team.outsiders.iter().map(|id| contents.people[*id].name.as_str()).collect();
            outsiders.extend(team.has_more_outsiders.then_some("…"));
            let outsiders = outsiders.join(", ");
            let closed = format!(
                "public channels that are private here, because their team {0:?} lacks {outsiders} (to open them to \
                 everybody, add --public-team {0:?} to the first import, or run `papo make-public CHANNEL` after it)",
                team.name
            );
            let opened =
                format!("channels of the team {:?} that are open here also to {outsiders}", team.name);
            for id in &team.channels {
                let Some(Place { destination: Destination::Channel { name, is_private, .. }, .. }) =
                    &places[*id]
                else {
                    continue;
                };
                if !is_private {
                    self.report.notes.changed.list(&opened, &name.display);
                } else if contents.conversations[*id].audience != Audience::Public {
                    self.report.warnings.list(&closed, &name.display);
                }
            }
        }
    }
}
