//! Brings titles, departments, telephone numbers and time zones, where nobody has decided them here.

use papo_import_formats::{Person, Role};
use papo_protocol::Operation;
use papo_protocol::log::Name;
use papo_protocol::operation::{SetProfileField, SetTimeZone};
use papo_protocol::wire::check::{self, Origin};
use papo_service::Failure;

use super::Run;
use super::people::People;
use super::writer::act;

impl Run<'_> {
    /// An account that was here before keeps its profile, even an empty one.
    pub(super) fn import_profiles(&mut self, people: &People) -> Result<(), Failure> {
        for (person, resident) in self.job.export.contents.people.iter().zip(people) {
            if let Some(resident) = resident.as_ref().filter(|it| it.is_made && it.account.role != Role::Bot)
            {
                self.import_profile(person, &resident.account.name)?;
            }
        }
        self.writer.flush()
    }

    fn import_profile(&mut self, person: &Person, name: &Name) -> Result<(), Failure> {
        let user = self.here.users[&name.key].clone();
        for (&field, value) in
            person.profile.iter().filter(|(field, _)| !user.decided_fields.contains(field.as_str()))
        {
            let change = SetProfileField {
                user: Some(name.clone().into()),
                field,
                value: Some(value.as_str().into()),
            };
            if self.is_offered("profile_field", "fields of profiles") {
                self.writer.step(act(None, change))?;
            }
        }
        if let Some(zone) = person.time_zone.as_deref().filter(|_| !user.has_had_time_zone) {
            let mut change: Operation = SetTimeZone::new(Some(zone.into())).into();
            match check::operation(&mut change, Origin::Here) {
                Ok(()) => self.writer.step(act(Some(name), change))?,
                Err(_) => self.report.notes.left_out.add("time zones that are not known", zone),
            }
        }
        Ok(())
    }
}
