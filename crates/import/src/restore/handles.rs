//! Restores handles such as `@designers`, and their mentions.
//!
//! A handle gives nobody access, so its name is not reserved, and gets a number if it is taken here. Mentions therefore go by id.

use std::collections::HashMap;

use papo_protocol::consequences::Origin;
use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::{Operation, Refusal};
use papo_service::Failure;

use crate::backup::read::Saved;
use crate::chat::{Chat, Pages};
use crate::here::Records;
use crate::names::Names;
use crate::send::{Original, Sender, Sent, Waiting, request};

/// How many other names are tried.
const ATTEMPTS: u64 = 20;

/// The handles of a backup, by their ids there.
#[derive(Default)]
pub(super) struct Handles {
    /// The handle that each record of the backup gives.
    given_by: HashMap<Index, Index>,
    /// The record that has given each one here.
    records: HashMap<Index, Index>,
    /// The ids here, by those records.
    ids: HashMap<Index, Index>,
    pub(super) renamed: Vec<String>,
}

impl Handles {
    /// Call it for every record, also for those that are left out: their handles must not be taken for people.
    pub(super) fn note(&mut self, saved: &Saved, has_ids: bool) {
        if let Operation::SetHandle(_) = saved.old.operation
            && let Some((Origin::Handle, handle)) = saved.meaning(has_ids).effects.introduced
        {
            self.given_by.insert(saved.index, handle);
        }
    }

    pub(super) fn all(&self) -> impl Iterator<Item = Index> {
        self.given_by.values().copied()
    }

    pub(super) fn arrived(&mut self, old: Index, new: Index) {
        self.records.extend(self.given_by.get(&old).map(|handle| (*handle, new)));
    }

    /// How a mention names the handle here; `None` if it has not arrived.
    pub(super) fn mention(&mut self, chat: &mut dyn Chat, handle: Index) -> Result<Option<NameRef>, Failure> {
        let Some(&record) = self.records.get(&handle) else { return Ok(None) };
        if !self.ids.contains_key(&record) {
            let page = Pages::new(record - 1, record).next(chat)?;
            let page = page.filter(|page| page.entries.first().is_some_and(|it| it.index == record));
            self.ids.extend(page.and_then(|page| Some((record, *page.provenance.first()?.ids.get(2)?))));
        }
        Ok(self.ids.get(&record).map(|id| Name::deleted_handle(*id).as_str().into()))
    }

    /// Sends a handle again under other names while its name is taken. Any other result is returned as it is.
    pub(super) fn rename_if_taken(
        &mut self,
        chat: &mut dyn Chat,
        sender: &mut Sender,
        known: &mut Records,
        waiting: &Waiting,
        mut sent: Sent,
    ) -> Result<Sent, Failure> {
        let Operation::SetHandle(set) = &waiting.import.operation else { return Ok(sent) };
        let wanted = set.handle.as_ref().map_or("", NameRef::display);
        let mut names = Names::default();
        names.take(NameKind::User, wanted);
        for attempt in 1..=ATTEMPTS {
            if !sent.as_ref().is_err_and(|refused| refused.reason == Refusal::HandleTaken.into()) {
                break;
            }
            let name = names.take(NameKind::User, wanted);
            let mut import = waiting.import.clone();
            if let Operation::SetHandle(set) = &mut import.operation {
                set.handle = Some(name.clone().into());
            }
            // The chat remembers the refusal under the last request id.
            let deletion = Some((attempt << 48) ^ waiting.original.deletion.unwrap_or(0));
            let original = Original { deletion, ..waiting.original };
            let group = std::slice::from_ref(waiting);
            sent = sender.send(chat, known, group, |it| request(&import, it.id, &original))?.remove(0)?;
            if sent.is_ok() {
                self.renamed.push(format!("the handle {wanted:?} is named {:?} here", name.display));
            }
        }
        Ok(sent)
    }
}
