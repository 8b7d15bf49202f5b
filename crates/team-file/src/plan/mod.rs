//! Compares a file with a chat.

mod channels;
mod members;
mod programs;
mod settings;
mod survey;

use std::collections::BTreeSet;

use papo_protocol::Operation;
use papo_protocol::query::{Query, QueryReply};
use papo_protocol::wire::Secret;

use self::survey::Survey;
use crate::{Remark, Team};

/// Answers an operator's reads.
pub trait Chat {
    /// Why there is no answer.
    type Error;

    /// Returns the reply to a query.
    ///
    /// # Errors
    /// If the chat has none, or refuses.
    fn read(&mut self, query: Query) -> Result<QueryReply, Self::Error>;
}

/// What the operator has allowed with a flag.
#[derive(Clone, Copy, Debug, Default)]
pub struct Consents {
    /// To take over channels and bots that somebody else has made.
    pub adopt: bool,
    /// To make private channels public.
    pub make_public: bool,
    /// To erase messages sooner than before.
    pub shorten_retention: bool,
}

/// What makes a chat match a file.
#[derive(Debug, Default)]
pub struct Plan {
    /// The writes, in their order. There are none beside a mistake.
    pub steps: Vec<Step>,
    /// Why the file cannot be applied.
    pub mistakes: Vec<Remark>,
    /// What stays as it is, because somebody has stopped it on purpose.
    pub obstacles: Vec<Remark>,
    /// What a later run will do, such as adding a person who has no account yet.
    pub notes: Vec<Remark>,
}

/// One write.
#[derive(Debug)]
pub struct Step {
    /// What it does, and for which line. The text is empty if another step says enough.
    pub remark: Remark,
    /// The write.
    pub operation: Operation,
    /// The token that it creates.
    pub token: Option<Secret>,
    phase: Phase,
}

impl Step {
    /// Whether the two steps may be written at the same time.
    pub fn commutes_with(&self, other: &Self) -> bool {
        let is_about_member = |step: &Self| matches!(step.operation, Operation::SetGroupMember(_));
        self.phase == other.phase && is_about_member(self) && is_about_member(other)
    }
}

/// The order of the steps. Nobody enters a channel on the way whom neither the old file nor the new one has there, and hardly
/// anybody leaves one only to come back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    /// A flag of the servidores may refuse it, and nothing must have changed then.
    Registration,
    /// A handle may move to another channel.
    FreeHandles,
    Create,
    Settings,
    AddPeople,
    LeaveGroups,
    Tie,
    /// A bot that came first would inherit a new private channel.
    AddBots,
    /// To somebody who is a member by now.
    HandOver,
    Untie,
    /// To a group that has just been untied somewhere.
    AddAfterUntying,
    Tokens,
    /// What cannot be undone comes when all else has worked.
    Irreversible,
}

/// Works out what is missing.
///
/// # Errors
/// If the chat does not answer.
pub fn plan<C: Chat>(team: &Team, chat: &mut C, consents: Consents) -> Result<Plan, C::Error> {
    let survey = Survey::take(team, chat)?;
    let mut planner =
        Planner { team, survey: &survey, consents, new_bots: BTreeSet::new(), plan: Plan::default() };
    planner.settings();
    planner.bots();
    planner.channels();
    planner.members();
    planner.webhooks();
    planner.release_the_rest();
    let mut plan = planner.plan;
    if !plan.mistakes.is_empty() {
        plan.steps.clear();
    }
    plan.steps.sort_by_key(|step| step.phase);
    for remarks in [&mut plan.mistakes, &mut plan.obstacles, &mut plan.notes] {
        remarks.sort();
        remarks.dedup();
    }
    Ok(plan)
}

struct Planner<'a> {
    team: &'a Team,
    survey: &'a Survey,
    consents: Consents,
    /// The keys of the names of the bots that the plan creates.
    new_bots: BTreeSet<String>,
    plan: Plan,
}

impl Planner<'_> {
    fn step(
        &mut self,
        phase: Phase,
        line: u64,
        text: impl Into<String>,
        operation: impl Into<Operation>,
    ) -> &mut Step {
        let step = Step { remark: Remark::new(line, text), operation: operation.into(), token: None, phase };
        self.plan.steps.push_mut(step)
    }

    fn refuse(&mut self, line: u64, text: impl Into<String>) {
        self.plan.mistakes.push(Remark::new(line, text));
    }

    fn note(&mut self, line: u64, text: impl Into<String>) {
        self.plan.notes.push(Remark::new(line, text));
    }
}
