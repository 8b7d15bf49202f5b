//! Takes steps out of a failed run while it still fails in the same way.

use std::time::{Duration, Instant};

use serde_json::json;

use crate::fault::{Fault, fault_of};
use crate::script::{Player, Step};
use crate::variable;

pub(crate) struct Failed {
    player: Player,
    fault: Fault,
}

impl Failed {
    pub(crate) fn new(player: Player, fault: Fault) -> Self {
        Self { player, fault }
    }

    pub(crate) fn shrink(&mut self) {
        let patience = Duration::from_secs(variable("PAPO_SHRINK_SECONDS").unwrap_or(60));
        let deadline = Instant::now() + patience;
        self.drop_refused();
        let mut size = self.player.steps.len();
        while size > 1 {
            size = size.div_ceil(2);
            // From the end, because later steps need earlier ones. The first step and the last one stay.
            let mut end = self.player.steps.len() - 1;
            while end > 1 && Instant::now() < deadline {
                let start = end.saturating_sub(size).max(1);
                let steps = &self.player.steps;
                self.adopt(&[&steps[..start], &steps[end..]].concat());
                end = start.min(self.player.steps.len() - 1);
            }
        }
    }

    fn drop_refused(&mut self) {
        // A later step may need a mail that has followed a refusal.
        let is_refused = |number| {
            self.player
                .replies
                .get(&number)
                .is_some_and(|reply| reply["error"].is_string() && reply["news"].get(0).is_none())
        };
        let mut steps = self.player.steps.clone();
        steps.retain(
            |step| !matches!(step, Step::Send(all) if all.iter().all(|request| is_refused(request.number))),
        );
        self.adopt(&steps);
    }

    fn adopt(&mut self, steps: &[Step]) {
        let mut player = Player::default();
        let fault = fault_of(|| steps.iter().for_each(|step| player.play(step)));
        if let Some(fault) = fault.filter(|fault| fault.kind == self.fault.kind) {
            *self = Self { player, fault };
        }
    }

    /// The fault, and the steps as a file in `regressions` has them.
    pub(crate) fn report(&self) -> String {
        let mut lines = vec![format!("{}\n{}\n", self.fault.kind, self.fault.details)];
        for step in &self.player.steps {
            let mut line = format!("- {}", json!(step));
            if let Step::Send(requests) = step {
                let replies = requests.iter().filter_map(|request| self.player.replies.get(&request.number));
                line.extend(replies.filter_map(|reply| Some(format!(" # {}", reply["error"].as_str()?))));
            }
            lines.push(line);
        }
        lines.join("\n")
    }
}
