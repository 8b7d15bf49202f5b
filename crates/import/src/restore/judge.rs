//! Holds each record that the chat lacks against the chat's own [decisions](crate::here::decisions).

use std::collections::{HashMap, HashSet};

use papo_protocol::Operation;
use papo_protocol::consequences::{ConflictKey, Effects, MergeRule, Thing};
use papo_protocol::log::{Index, NameKind, NameRef};
use papo_service::Failure;

use super::report::Report;
use super::verdict::Verdict;
use crate::backup::read::Saved;
use crate::here::decisions::{Stamp, account};
use crate::here::{Found, Here};
use crate::named::Meaning;
use crate::scratch::Table;

/// A record of the backup that the chat lacks.
pub(super) struct Case<'a> {
    pub(super) saved: &'a Saved,
    pub(super) meaning: &'a Meaning,
    /// The ids here of those of its users and channels that the chat has.
    pub(super) ids: HashMap<(NameKind, Index), Index>,
    /// Whether the chat has had it, in a deleted channel that comes back.
    pub(super) is_returning: bool,
}

/// Takes the records in the order of the backup. Its indices and ids are those of the backup.
#[derive(Default)]
pub(super) struct Judge {
    /// What the chat has of each record. The index is 0 for a message that is still to come, and changed on its way.
    copies: Table,
    /// The index here of the first record that the chat and the backup have in common.
    first_shared: Option<Index>,
    /// For the records that do not arrive as they are.
    verdicts: HashMap<Index, Verdict>,
    /// The memberships and roles whose last grant is left out.
    denied: HashSet<Thing>,
    pub(super) report: Report,
}

impl Judge {
    pub(super) fn verdict(&self, index: Index) -> Option<&Verdict> {
        self.verdicts.get(&index)
    }

    /// Notes a record that the chat has.
    pub(super) fn share(&mut self, saved: &Saved, mut found: Found, here: &mut Here) -> Result<(), Failure> {
        here.decisions.share(found.index);
        self.first_shared.get_or_insert(found.index);
        // An import that has stopped after such a message must still bring what refers to it.
        found.has_expired &= !saved.old.operation.extensions().is_some_and(|it| it.expired);
        self.copies.set(&saved.index.to_be_bytes(), found.pack())
    }

    /// Returns whether the record is restored, as it is or changed.
    pub(super) fn admits(&mut self, case: &Case<'_>, here: &mut Here) -> Result<bool, Failure> {
        let verdict = if case.saved.old.operation.text().is_some() {
            self.judge_message(case, here)?
        } else if let Operation::SaveMarkers(_) = case.saved.old.operation {
            self.judge_markers(case, here)?
        } else {
            self.judge_decision(case, here)?
        };
        let is_left_out = verdict.is_left_out;
        if verdict != Verdict::default() {
            self.verdicts.insert(case.saved.index, verdict);
        }
        Ok(!is_left_out)
    }

    /// A message always keeps its place, so that no reply to it is lost.
    fn judge_message(&mut self, case: &Case<'_>, here: &Here) -> Result<Verdict, Failure> {
        let operation = &case.saved.old.operation;
        let root = operation.handler().target_entry();
        let mut verdict = Verdict::default();
        if let Some(root) = root {
            verdict.leaves_thread = self.has_ended(&ConflictKey::Existence.of_entry(root), case, here)?;
            self.report.detached_replies += u64::from(verdict.leaves_thread);
        }
        if operation.text().is_some_and(|text| text.as_str().is_some())
            && let Some(thing) = self.objection(&case.meaning.effects, case, here)?
        {
            verdict.is_erased = true;
            self.tell(&thing, case, here)?;
        }
        if verdict != Verdict::default() {
            let is_reply = root.is_some() && !verdict.leaves_thread;
            let copy = Found { has_expired: verdict.is_erased, is_reply, ..Found::default() };
            self.copies.set(&case.saved.index.to_be_bytes(), copy.pack())?;
        }
        Ok(verdict)
    }

    /// A batch has the markers of unrelated people, so each is judged by itself. Nobody needs to hear of those that are older.
    fn judge_markers(&self, case: &Case<'_>, here: &Here) -> Result<Verdict, Failure> {
        let decisions = &case.meaning.effects.decisions;
        let mut verdict = Verdict::default();
        for (position, decision) in decisions.iter().enumerate() {
            if self.objection(&Effects::new().sets(decision.thing.clone()), case, here)?.is_some() {
                verdict.dropped_readers.push(position);
            }
        }
        verdict.is_left_out = verdict.dropped_readers.len() == decisions.len();
        Ok(verdict)
    }

    fn judge_decision(&mut self, case: &Case<'_>, here: &mut Here) -> Result<Verdict, Failure> {
        let Case { saved, meaning, .. } = case;
        let effects = &meaning.effects;
        let objection = self.objection_to_decision(case, here)?;
        let stamp = Stamp { moment: (saved.old.time, saved.old.clock), index: 0, is_imported: true };
        for decision in &effects.decisions {
            if decision.merge_rule == MergeRule::Grant
                && matches!(decision.thing.conflict_key, ConflictKey::Membership | ConflictKey::Role)
            {
                self.denied.remove(&decision.thing);
                self.denied.extend(objection.as_ref().map(|_| decision.thing.clone()));
            }
            let Some(thing) = self.translate(&decision.thing, case)? else { continue };
            if objection.is_none() && here.decisions.has_any(&thing)? {
                here.decisions.add(&thing, decision.merge_rule, stamp)?;
            } else if objection.is_some() && decision.merge_rule == MergeRule::Create {
                // Later records about the thing would not find it.
                here.decisions.add(&thing, MergeRule::End, Stamp { index: here.last + 1, ..stamp })?;
            }
        }
        let is_scheduled = matches!(saved.old.operation, Operation::ScheduleMessage(_));
        if let Some(thing) = objection {
            self.tell(&thing, case, here)?;
            if is_scheduled {
                // Its later versions must stay out too.
                self.copies.set(
                    &saved.index.to_be_bytes(),
                    Found { has_expired: true, ..Found::default() }.pack(),
                )?;
            }
            // A flag makes this choice anew in each install, even in one that only waits for its restore.
            let is_replaced =
                matches!(thing.conflict_key, ConflictKey::Registration | ConflictKey::KeylessClients);
            return Ok(Verdict { is_left_out: !is_replaced, is_replaced, ..Verdict::default() });
        }
        if meaning.makes_a_channel() && self.first_shared.is_some() && !case.is_returning {
            self.report.add_channel(case);
        }
        let Some(target) = saved.old.operation.handler().target_entry().filter(|_| !is_scheduled) else {
            return Ok(Verdict::default());
        };
        let names_a_thread = || saved.old.operation.clone().handler_mut().references_mut().len() > 1;
        let leaves_thread = self.copy(target)?.is_some_and(|copy| !copy.is_reply) && names_a_thread();
        Ok(Verdict { leaves_thread, ..Verdict::default() })
    }

    fn objection_to_decision(&mut self, case: &Case<'_>, here: &Here) -> Result<Option<Thing>, Failure> {
        let old = &case.saved.old;
        let mut effects = case.meaning.effects.clone();
        if case.is_returning {
            // The channel's history is repeated as it was, whatever has become of its people since.
            effects.required.retain(|right| right.channel.is_some());
            effects.authority.clear();
        }
        match self.objection(&effects, case, here)? {
            // Without its first login, an account's messages would belong to whoever takes the name.
            Some(thing)
                if thing.conflict_key == ConflictKey::InvitationLink && effects.introduced.is_some() =>
            {
                self.report.add_uninvited(case);
            }
            Some(thing) => return Ok(Some(thing)),
            None => {}
        }
        for right in effects.required.iter().chain(&effects.authority).filter(|it| self.denied.contains(it)) {
            let held =
                self.translate(right, case)?.map(|it| here.decisions.is_held(&it, (old.time, old.clock)));
            if held.transpose()? != Some(true) {
                return Ok(Some(right.clone()));
            }
        }
        // A deleted account acts through a stand-in, whose private conversations do not have the chat's messages.
        let pinned = case.meaning.decision(ConflictKey::Pin).and_then(|it| it.thing.entry);
        if let Some(message) = pinned.filter(|_| case.meaning.channel().is_none())
            && self.index_here(message)?.is_some()
        {
            for user in &case.meaning.named {
                if self.has_ended(&account(user.id), case, here)? {
                    return Ok(Some(account(user.id)));
                }
            }
        }
        Ok(self.newer_founder(case, here))
    }

    fn objection(&self, effects: &Effects, case: &Case<'_>, here: &Here) -> Result<Option<Thing>, Failure> {
        let old = &case.saved.old;
        // A removal holds even if the chat has deleted its author.
        let decided = || {
            effects
                .decisions
                .iter()
                .map(|it| &it.thing)
                .filter(|it| it.conflict_key != ConflictKey::Moderation)
        };
        let things = || decided().chain(&effects.required);
        let introduced = effects.introduced.filter(|(origin, _)| origin.kind() == NameKind::User);
        let users = things().filter_map(|thing| thing.user).chain(introduced.map(|(_, user)| user));
        for user in users.filter(|_| !case.is_returning) {
            if self.has_ended(&account(user), case, here)? {
                return Ok(Some(account(user)));
            }
        }
        let target = old.operation.handler().target_entry().filter(|_| old.operation.text().is_none());
        for entry in things().filter_map(|thing| thing.entry).chain(target) {
            let existence = ConflictKey::Existence.of_entry(entry);
            if self.copy(entry)?.is_some_and(|copy| copy.has_expired)
                || self.has_ended(&existence, case, here)?
            {
                return Ok(Some(existence));
            }
        }
        here.decisions.objection(effects, (old.time, old.clock), &|thing| self.translate(thing, case))
    }

    /// Bots and first visitors make public channels before a first restore, and those get the backup's owner. Later ones keep theirs.
    fn newer_founder(&self, Case { saved, meaning, ids, .. }: &Case<'_>, here: &Here) -> Option<Thing> {
        let sets_owner = meaning.makes_a_channel() || meaning.decision(ConflictKey::Owner).is_some();
        let channel = meaning.channel().filter(|it| sets_owner && ids.contains_key(&(it.kind, it.id)))?;
        let founded = here.channel(&channel.name)?.founded?;
        let is_newer = here.decisions.is_newer(founded, (saved.old.time, saved.old.clock));
        (is_newer && founded.index > self.first_shared?)
            .then(|| ConflictKey::Owner.of_channel(&NameRef::ById(channel.id)))
    }

    fn has_ended(&self, thing: &Thing, case: &Case<'_>, here: &Here) -> Result<bool, Failure> {
        self.translate(thing, case)?.map_or(Ok(false), |thing| here.decisions.has_ended(&thing))
    }

    fn copy(&self, index: Index) -> Result<Option<Found>, Failure> {
        Ok(self.copies.get(&index.to_be_bytes())?.map(Found::unpack))
    }

    fn index_here(&self, index: Index) -> Result<Option<Index>, Failure> {
        Ok(self.copy(index)?.map(|copy| copy.index).filter(|index| *index != 0))
    }

    /// Gives a thing the ids that it has here; `None` if the chat lacks a part of it.
    fn translate(&self, thing: &Thing, case: &Case<'_>) -> Result<Option<Thing>, Failure> {
        let mut thing = thing.clone();
        let names = [
            (NameKind::User, &mut thing.user),
            (NameKind::User, &mut thing.partner),
            (NameKind::Channel, &mut thing.channel),
        ];
        for (kind, id) in names {
            let Some(id) = id else { continue };
            let Some(here) = case.ids.get(&(kind, *id)) else { return Ok(None) };
            *id = *here;
        }
        if let Some(entry) = &mut thing.entry {
            let Some(here) = self.index_here(*entry)? else { return Ok(None) };
            *entry = here;
        }
        Ok(Some(thing))
    }

    /// Puts a record into the report, under the thing whose decision has kept it out.
    fn tell(&mut self, thing: &Thing, case: &Case<'_>, here: &Here) -> Result<(), Failure> {
        let copy = thing.entry.map(|entry| self.copy(entry)).transpose()?.flatten();
        let is_gone = copy.is_some_and(|copy| copy.has_expired) || self.has_ended(thing, case, here)?;
        // Both sides have ended the same thing, so nothing is missing.
        if !is_gone || case.meaning.ended(thing.conflict_key) != Some(thing) {
            self.report.add(thing, is_gone, copy.map_or(0, |copy| copy.index), case, here);
        }
        Ok(())
    }
}
