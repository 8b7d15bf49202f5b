//! Makes links between the other chat's messages and channels lead to their copies here.
//!
//! A message is addressed by its time and its clock, which follow from the export. So a link can be written before its target.

use papo_import_formats::links::{self, Target};
use papo_import_formats::records::Destination;
use papo_import_formats::{Format, MessageId};
use papo_protocol::operation::Field;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::{Operation, Record};
use papo_service::Failure;
use url::{Url, form_urlencoded};

use super::Run;
use super::conversations::Place;

/// The address at which people open the chat.
pub(super) struct Page {
    /// Without a `/` at its end.
    address: String,
}

impl Page {
    pub(super) fn parse(address: &str) -> Result<Self, Failure> {
        let is_page = |url: &Url| {
            matches!(url.scheme(), "http" | "https") && !url.as_str().contains(['?', '#', '@', '(', ')'])
        };
        let url = Url::parse(address).ok().filter(is_page).ok_or_else(|| {
            Failure::usage("--page-url is not the address of a web app, such as https://chat.example.com")
        })?;
        Ok(Self { address: url.as_str().trim_end_matches('/').to_owned() })
    }
}

/// What follows the page's address, or why the link stays as it is.
type Route = Result<String, &'static str>;

impl Run<'_> {
    /// Rewrites the links in the text of a new record, for which `label` stands in the report.
    ///
    /// A long text was split before, so that its parts are the same in every run, whatever the page's address.
    pub(super) fn redirect_links(
        &mut self,
        operation: &mut Operation,
        places: &[Option<Place>],
        label: impl Fn() -> String,
    ) -> Result<(), Failure> {
        let format = self.job.export.contents.format;
        for field in operation.fields_mut() {
            let Field::Text(_, text) = field else { continue };
            let found = links::find(format, text.as_str().unwrap_or_default());
            if found.is_empty() {
                continue;
            }
            let mut new = text.as_str().unwrap_or_default().to_owned();
            for (range, target) in found.into_iter().rev() {
                let Some(route) = self.route(&target, places)? else { continue };
                let room = (MESSAGE_BYTES + range.len()).saturating_sub(new.len());
                match route.map(|route| format!("{}/{route}", self.job.page.address)) {
                    Ok(address) if address.len() <= room => {
                        self.note_old_host(&new[range.clone()]);
                        new.replace_range(range, &address);
                        self.count_redirected(&label());
                    }
                    other => {
                        let why = other.err().unwrap_or("their message has no room for a longer address");
                        let what = format!("links that still lead to {format} ({why})");
                        self.report.warnings.add(&what, &label());
                    }
                }
            }
            *text = new.into();
        }
        Ok(())
    }

    /// Mattermost's export does not name its server, so the operator must see which were taken for it.
    fn note_old_host(&mut self, address: &str) {
        if self.job.export.contents.format == Format::Mattermost {
            let host = address.split('/').nth(2).unwrap_or_default();
            self.report.notes.changed.add("links whose server was taken for the old chat", host);
        }
    }

    fn count_redirected(&mut self, label: &str) {
        let what = format!("links to messages and channels that now lead to {}", self.job.page.address);
        self.report.notes.changed.add(&what, label);
    }

    /// `None` if the link leads to another site after all.
    fn route(&self, target: &Target, places: &[Option<Place>]) -> Result<Option<Route>, Failure> {
        Ok(match target {
            Target::Message(conversation, message) => {
                Some(self.route_to_message(conversation, message, places)?)
            }
            Target::Conversation(key) => self.route_to_channel(key, places),
            Target::Post => Some(Err("its export lacks the ids by which links name posts")),
            Target::Other => Some(Err("files, canvases and profiles")),
        })
    }

    fn route_to_message(
        &self,
        conversation: &str,
        message: &MessageId,
        places: &[Option<Place>],
    ) -> Result<Route, Failure> {
        let export = &self.job.export;
        let listed = self.directory.find(conversation);
        let key = listed.map_or(conversation, |it| &export.contents.conversations[it].key);
        let id = self.job.message_id(key, message);
        let is_coming = listed
            .filter(|it| !matches!(places.get(*it), Some(None)))
            .is_some_and(|it| export.has_linked_message(it, message));
        if is_coming || self.here.records.get(&id.key(message.time, id.clock()))?.is_some() {
            return Ok(Ok(format!("#/m/{}", Record::link_at(message.time, id.clock()))));
        }
        Ok(Err("their message is neither in the export nor here"))
    }

    fn route_to_channel(&self, key: &str, places: &[Option<Place>]) -> Option<Route> {
        let contents = &self.job.export.contents;
        // A name alone may be that of another workspace's channel.
        let listed = self.directory.find(key).filter(|it| contents.conversations[*it].key == key);
        if listed.is_none() && contents.format == Format::Mattermost {
            return None;
        }
        // The address has the name of the channel, which only the members of a private one may know.
        Some(match listed.and_then(|it| places.get(it)?.as_ref()).map(|place| &place.destination) {
            Some(Destination::Channel { name, is_private: false, .. }) => {
                let encoded: String = form_urlencoded::byte_serialize(name.display.as_bytes()).collect();
                Ok(format!("#/c/{}", encoded.replace('+', "%20")))
            }
            _ => Err("their channel is private or unknown"),
        })
    }
}
