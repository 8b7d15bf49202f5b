//! Generates the export of a Slack workspace. The same size gives the same export.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::Path;
use std::time::Duration;

use fastrand::Rng;
use papo_protocol::clock::{WallTime, timestamp};
use papo_service::Failure;
use serde_json::{Value, json};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::Bench;
use crate::words::{sentence, word, zipf};

/// The first day of 2015, in seconds.
const FOUNDED: u64 = 1_420_070_400;
/// A million messages take ten years.
const SECONDS_A_MESSAGE: u64 = 315;
/// The most messages that are written in one sitting.
const SITTING: u64 = 15;
const TEAM: &str = "T00000001";
const EMOJI: [&str; 6] = ["+1", "eyes", "tada", "white_check_mark", "thinking_face", "clap::skin-tone-2"];

/// What an export holds, by the words of the importer's report.
pub(crate) type Counts = BTreeMap<&'static str, u64>;

struct Workspace {
    random: Rng,
    zip: ZipWriter<BufWriter<File>>,
    people: usize,
    counts: Counts,
}

pub(crate) fn write(bench: &Bench, path: &Path, messages: u64) -> Result<Counts, Failure> {
    let file = File::create(path).map_err(|error| Failure::disk(format!("{}: {error}", path.display())))?;
    let (zip, people) = (ZipWriter::new(BufWriter::new(file)), bench.settings.team());
    let counts = Counts::from([("people", people as u64), ("messages", messages)]);
    let mut workspace = Workspace { random: Rng::with_seed(messages), zip, people, counts };
    workspace.add("users.json", &(0..people).map(person).collect::<Vec<_>>())?;
    let mut lists = BTreeMap::<_, Vec<_>>::new();
    for (number, times) in workspace.times(messages).iter().enumerate() {
        bench.go_on()?;
        let (list, folder, members) = workspace.conversation(number);
        workspace.add_days(&folder, &members, times)?;
        let mut listed = json!({"id": folder, "created": FOUNDED, "members": members});
        if list != "dms.json" {
            (listed["id"], listed["name"]) = (format!("C{number:08}").into(), folder.into());
            (listed["creator"], listed["topic"]) = (json!(members[0]), json!({"value": word(number)}));
        }
        lists.entry(list).or_default().push(listed);
    }
    lists.iter().try_for_each(|(name, list)| workspace.add(name, list))?;
    workspace.zip.finish()?.flush()?;
    Ok(workspace.counts)
}

fn user_id(number: usize) -> String {
    format!("U{number:08}")
}

fn person(number: usize) -> Value {
    let profile = json!({"real_name": format!("Pessoa {number}"), "email": format!("p{number}@example.org")});
    json!({
        "id": user_id(number), "team_id": TEAM, "name": format!("pessoa{number}"), "deleted": number % 10 == 9,
        "profile": profile,
    })
}

impl Workspace {
    fn add(&mut self, name: &str, records: &[Value]) -> Result<(), Failure> {
        self.zip
            .start_file(name, SimpleFileOptions::default().compression_method(CompressionMethod::Deflated))?;
        Ok(self.zip.write_all(&serde_json::to_vec_pretty(records)?)?)
    }

    fn count(&mut self, kind: &'static str, more: usize) {
        *self.counts.entry(kind).or_default() += more as u64;
    }

    fn one_in(&mut self, cases: u32) -> bool {
        self.random.u32(..cases) == 0
    }

    /// The times of each conversation's messages, in microseconds. The second half are private conversations.
    fn times(&mut self, messages: u64) -> Vec<BTreeSet<u64>> {
        let (mut times, mut left) = (vec![BTreeSet::new(); 2 * self.people], messages);
        while left > 0 {
            let number = zipf(&mut self.random, self.people) + self.people * usize::from(self.one_in(5));
            let mut time = (FOUNDED + self.random.u64(..messages * SECONDS_A_MESSAGE)) * 1_000_000;
            for _ in 0..self.random.u64(1..=SITTING).min(left) {
                time += self.random.u64(1..300_000_000);
                left -= u64::from(times[number].insert(time));
            }
        }
        times
    }

    /// The file that lists it, its folder, and its members.
    fn conversation(&mut self, number: usize) -> (&'static str, String, Vec<String>) {
        let is_channel = number < self.people;
        self.count(if is_channel { "channels" } else { "private conversations" }, 1);
        let (list, folder, size) = match (is_channel, number % 5 == 4) {
            (true, false) => {
                ("channels.json", format!("canal-{number}"), (self.people / (number + 1)).max(8))
            }
            (true, true) => ("groups.json", format!("sala-{number}"), 8),
            (false, false) => ("dms.json", format!("D{number:08}"), 2),
            (false, true) => ("mpims.json", format!("mpdm-{number}"), 4),
        };
        (list, folder, (number..number + size).map(|it| user_id(it % self.people)).collect())
    }

    fn add_days(&mut self, folder: &str, members: &[String], times: &BTreeSet<u64>) -> Result<(), Failure> {
        const DAY: u64 = 86_400_000_000;
        let mut thread = None;
        for day in Vec::from_iter(times).chunk_by(|one, next| *one / DAY == *next / DAY) {
            let messages: Vec<_> =
                day.iter().map(|time| self.message(**time, members, &mut thread)).collect();
            let date = timestamp::format(WallTime::UNIX_EPOCH.plus(Duration::from_micros(*day[0])));
            self.add(&format!("{folder}/{}.json", &date[..10]), &messages)?;
        }
        Ok(())
    }

    /// `thread` is the start of the conversation's latest thread.
    fn message(&mut self, time: u64, members: &[String], thread: &mut Option<String>) -> Value {
        let ts = format!("{}.{:06}", time / 1_000_000, time % 1_000_000);
        let (user, (text, elements)) = (&members[zipf(&mut self.random, members.len())], self.text(members));
        let section = json!({"type": "rich_text_section", "elements": elements});
        let mut message = json!({
            "type": "message", "user": user, "ts": ts, "text": text, "team": TEAM, "user_team": TEAM, "source_team": TEAM,
            "client_msg_id": format!("{:032x}", self.random.u128(..)),
            "user_profile": {"name": user, "real_name": user, "team": TEAM, "is_restricted": false},
            "blocks": [{"type": "rich_text", "block_id": format!("{:x}", self.random.u16(..)), "elements": [section]}],
        });
        if thread.is_some() && self.one_in(5) {
            self.count("replies", 1);
            message["thread_ts"] = json!(thread);
        } else if self.one_in(15) {
            message["thread_ts"] = json!(thread.insert(ts));
        }
        if self.one_in(10) {
            let count = 1 + zipf(&mut self.random, members.len().min(4));
            let name = EMOJI[zipf(&mut self.random, EMOJI.len())];
            self.count("reactions", count);
            message["reactions"] = json!([{"name": name, "users": members[..count], "count": count}]);
        }
        message
    }

    /// A text in Slack's markup, and the same as rich text.
    fn text(&mut self, members: &[String]) -> (String, Vec<Value>) {
        let said = sentence(&mut self.random);
        let (markup, element) = match self.random.u8(..20) {
            0 | 1 => {
                let user = &members[self.random.usize(..members.len())];
                (format!("<@{user}>"), json!({"type": "user", "user_id": user}))
            }
            2 => ("*hoje*".to_owned(), json!({"type": "text", "text": "hoje", "style": {"bold": true}})),
            3 => (":tada:".to_owned(), json!({"type": "emoji", "name": "tada", "unicode": "1f389"})),
            4 => {
                let url = format!("https://example.com/{}", self.random.u32(..));
                (format!("<{url}|aqui>"), json!({"type": "link", "url": url, "text": "aqui"}))
            }
            _ => return (said.clone(), vec![json!({"type": "text", "text": said})]),
        };
        (format!("{markup} {said}"), vec![element, json!({"type": "text", "text": format!(" {said}")})])
    }
}
