//! Names the deleted accounts in records that follow their deletion, such as an edit in a conversation with one.

use std::collections::HashMap;

use papo_protocol::Operation;
use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::Field;
use papo_service::Failure;

use super::survey::Survey;
use crate::chat::{Chat, Pages};

/// The ids that deleted accounts have here, by their ids in the backup.
#[derive(Debug, Default)]
pub(super) struct DeletedAccounts(HashMap<Index, Index>);

impl DeletedAccounts {
    /// Replaces the backup's ids of accounts by their handles here. Their deletions must have arrived.
    pub(super) fn name_in(
        &mut self,
        operation: &mut Operation,
        survey: &Survey,
        chat: &mut dyn Chat,
    ) -> Result<(), Failure> {
        for (kind, name) in operation.fields_mut().into_iter().filter_map(Field::into_name) {
            let (NameKind::User, &mut NameRef::ById(old)) = (kind, &mut *name) else { continue };
            let here = match self.0.get(&old) {
                Some(here) => *here,
                None => id_here(survey, chat, old)?.unwrap_or(0),
            };
            self.0.insert(old, here);
            *name = Name::deleted_handle(here).as_str().into();
        }
        Ok(())
    }
}

/// Reads the id from the record that deleted the account here.
fn id_here(survey: &Survey, chat: &mut dyn Chat, old: Index) -> Result<Option<Index>, Failure> {
    let Some(deletion) = survey.parties[&(NameKind::User, old)].deleted_at else { return Ok(None) };
    let Some(index) = survey.index_here(deletion)? else { return Ok(None) };
    let page = Pages::new(index - 1, index).next(chat)?;
    Ok(page.and_then(|page| page.provenance.first()?.ids.last().copied()))
}
