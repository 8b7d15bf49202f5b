//! Jumps of the clock that all processes share.
//!
//! Before each jump, a message is scheduled for an hour later, and the chat gets a retention that a year exceeds. If that erases
//! a message, the audit at the end misses its text.

use std::time::Duration;

use papo_kit::PlainClient;
use papo_protocol::clock::{WallTime, timestamp};
use serde_json::json;

use super::witness::{Witness, eventually};
use super::{Injection, Prepared, Undo, links, proof};
use crate::cluster::Cluster;
use crate::fault::{HOUR, Jump, Silence};
use crate::network::Node;
use crate::papo;

const NANOS: i64 = 1_000_000_000;
/// Times that differ by fewer seconds count as equal. Every jump is far larger.
const TOLERANCE: i64 = 600;
/// How long a servidor may take to tell the time.
const ANSWER: Duration = Duration::from_secs(2);

pub(super) fn prepare(
    cluster: &mut Cluster,
    jump: Jump,
    seconds: i64,
    cut: Vec<(Node, Node)>,
) -> Result<Prepared, String> {
    papo::at_servidores(cluster, &["retention", "30", "--yes"])?;
    let mut witness = Witness::enter(cluster)?;
    let lead_before = lead(cluster, &mut witness)?;
    let at = timestamp::format(now(cluster).shifted(HOUR * NANOS));
    let keys = json!({"channel": witness.channel, "message": "daqui a uma hora", "at": at});
    let scheduled = witness.user.ask("schedule", keys)?["index"].take();
    let check = move |cluster: &mut Cluster| {
        if !is_waiting(&mut witness)? {
            return Err("P9: a message that was scheduled for an hour later did not wait".to_owned());
        }
        let lead = lead(cluster, &mut witness)?;
        if jump == Jump::Brief && lead > lead_before.max(0) + TOLERANCE {
            return Err(format!("P9: new messages are stamped {lead} s in the future"));
        }
        if jump == Jump::Lasting && seconds > HOUR {
            return accept(cluster, &mut witness);
        }
        if jump == Jump::Lasting {
            // Otherwise the chat takes the next jump ahead for the correction of this one.
            papo::at_servidores(cluster, &["clock", "accept"])?;
        }
        witness.user.ask("unschedule", json!({ "target": scheduled })).map(drop)
    };
    Ok(Prepared {
        begin: Box::new(move |cluster| begin(cluster, jump, seconds, &cut)),
        check: Box::new(check),
    })
}

fn begin(cluster: &mut Cluster, jump: Jump, seconds: i64, cut: &[(Node, Node)]) -> Result<Undo, Injection> {
    let reconnect = links::cut(cluster, cut, Silence::Tells);
    let servidores = cluster.shape().servidores();
    if jump == Jump::AtRestart {
        for servidor in &servidores {
            cluster.kill9(servidor);
        }
    }
    let jumped = shift(cluster, seconds);
    Ok(Box::new(move |cluster| {
        // A timestamp can only go wrong in an entry, and the clients may be cut off.
        let login = json!({ "user": cluster.new_name() });
        PlainClient::new(cluster.client_port("broker-1")).ask("login", &login, ANSWER);
        let corrected = if jump == Jump::Lasting { Ok(()) } else { shift(cluster, -seconds) };
        reconnect(cluster);
        let shown = jumped.and(corrected);
        proof(shown.is_ok(), shown.err().unwrap_or_else(|| "every servidor showed that time".to_owned()))
    }))
}

/// Moves the clock, starts the servidores that are down, and waits until each shows the new time.
fn shift(cluster: &mut Cluster, seconds: i64) -> Result<(), String> {
    let offset = cluster.clock.offset() + seconds;
    cluster.clock.set(offset).map_err(|error| format!("cannot set the clock: {error}"))?;
    let servidores = cluster.shape().servidores();
    servidores.iter().for_each(|servidor| cluster.start(servidor));
    let is_right = |wall: WallTime| wall.nanos_after(now(cluster)).abs() < TOLERANCE * NANOS;
    eventually("the servidores do not show the new time", || {
        Ok(servidores.iter().all(|servidor| wall_clock(cluster, servidor).is_some_and(is_right)))
    })
}

/// Ends the wait after a step as an operator does. The scheduled message is then due.
fn accept(cluster: &Cluster, witness: &mut Witness) -> Result<(), String> {
    eventually("P9: a due message still waits after `papo clock accept`", || {
        papo::at_servidores(cluster, &["clock", "accept"])?;
        Ok(!is_waiting(witness)?)
    })
}

fn is_waiting(witness: &mut Witness) -> Result<bool, String> {
    let scheduled = witness.user.ask("scheduled", json!({}))?;
    let message = &scheduled["messages"][0];
    Ok(message.is_object() && message["refused"].is_null())
}

/// Returns how many seconds the timestamp of a new message is ahead of the clock.
fn lead(cluster: &Cluster, witness: &mut Witness) -> Result<i64, String> {
    witness.user.ask("publish", json!({"channel": witness.channel, "message": "que horas são?"}))?;
    let page = witness.user.ask("history", json!({"channel": witness.channel, "limit": 1}))?;
    let time = page["messages"][0]["timestamp"].as_str().and_then(timestamp::parse);
    let time = time.ok_or_else(|| format!("a message has no time: {page}"))?;
    Ok(time.nanos_after(now(cluster)) / NANOS)
}

/// Returns what the processes' clock should show.
fn now(cluster: &Cluster) -> WallTime {
    papo_service::wall_time().shifted(cluster.clock.offset() * NANOS)
}

/// Returns what a servidor's own clock shows: the agreed time without its offset.
fn wall_clock(cluster: &Cluster, servidor: &str) -> Option<WallTime> {
    let agreed =
        cluster.chat().plain_client(servidor).ask("clock", &json!({}), ANSWER)?.data["time"].as_i64()?;
    let offset = cluster.chat().status(servidor)?.clock_offset_ns;
    Some(WallTime::from_nanos(agreed - offset))
}
