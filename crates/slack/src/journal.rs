//! The journal of a streamed answer: a line of JSON for each call. It is always converted whole, so markup may be cut anywhere.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::fields::Origin::Hook;
use crate::fields::one_line;
use crate::source::{given, metadata};

/// What a stream shows before its first word.
const PLACEHOLDER: &str = "…";
/// The most characters of the title of a plan or a task, as in Slack.
const TITLE: usize = 256;

#[derive(Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
enum Chunk {
    MarkdownText { text: String },
    Blocks { blocks: Vec<Value> },
    PlanUpdate { title: String },
    TaskUpdate(Task),
}

#[derive(Serialize, Deserialize)]
struct Task {
    id: String,
    title: String,
    status: String,
    details: Option<String>,
    output: Option<String>,
    sources: Option<Vec<Citation>>,
}

#[derive(Serialize, Deserialize)]
struct Citation {
    text: String,
    url: String,
}

/// The id, the text, the chunks and the metadata of one call.
type Line = (u64, String, Vec<Chunk>, Option<Value>);

/// Returns the line for the arguments of a call, or `None` if their `chunks` are not valid. The id tells it from a call with the same words.
pub fn line(id: u64, arguments: &Map<String, Value>) -> Option<String> {
    let text = given(arguments, "markdown_text").map_or(Some(""), Value::as_str)?.to_owned();
    let mut chunks = given(arguments, "chunks").map_or(Ok(Vec::new()), Vec::deserialize).ok()?;
    let blocks = given(arguments, "blocks").map(|blocks| Hook.items(blocks).cloned().collect());
    chunks.extend(blocks.map(|blocks| Chunk::Blocks { blocks }));
    let line: Line = (id, text, chunks, metadata(arguments).ok().flatten());
    Some(serde_json::to_string(&line).ok()? + "\n")
}

/// Returns the arguments of the message that a journal has come to.
pub fn message(journal: &str) -> Value {
    // Half a name may be that of somebody else, and a link can carry what a language model has read to another site.
    let mut message = json!({ "link_names": false, "unfurl_links": false });
    let mut shown = Vec::new();
    for (_, text, chunks, metadata) in
        journal.lines().filter_map(|line| serde_json::from_str::<Line>(line).ok())
    {
        for chunk in [Chunk::MarkdownText { text }].into_iter().chain(chunks) {
            add(&mut shown, chunk);
        }
        if let Some(metadata) = metadata {
            message["metadata"] = metadata;
        }
    }
    let is_blocks = |chunk: &Chunk| matches!(chunk, Chunk::Blocks { .. });
    let mut all_blocks = Vec::new();
    for run in shown.split_inclusive(is_blocks).filter(|_| shown.iter().any(is_blocks)) {
        all_blocks.extend(markdown(run).map(|text| json!({ "type": "markdown", "text": text })));
        if let Some(Chunk::Blocks { blocks }) = run.last() {
            all_blocks.extend_from_slice(blocks);
        }
    }
    let placeholder = all_blocks.is_empty().then(|| PLACEHOLDER.to_owned());
    message["markdown_text"] = markdown(&shown).or(placeholder).into();
    message["blocks"] = all_blocks.into();
    message
}

/// A text goes on where it has stopped, and a plan or a task changes in its place. As in Slack, a task's details and output go on too.
fn add(shown: &mut Vec<Chunk>, chunk: Chunk) {
    let position = match &chunk {
        Chunk::MarkdownText { text } if text.is_empty() => return,
        Chunk::Blocks { blocks } if blocks.is_empty() => return,
        Chunk::MarkdownText { .. } | Chunk::Blocks { .. } => shown.len().checked_sub(1),
        Chunk::PlanUpdate { .. } => shown.iter().position(|old| matches!(old, Chunk::PlanUpdate { .. })),
        Chunk::TaskUpdate(task) => {
            shown.iter().position(|old| matches!(old, Chunk::TaskUpdate(old) if old.id == task.id))
        }
    };
    match (position.map(|position| &mut shown[position]), chunk) {
        (Some(Chunk::MarkdownText { text: old }), Chunk::MarkdownText { text }) => old.push_str(&text),
        (Some(Chunk::PlanUpdate { title: old }), Chunk::PlanUpdate { title }) => *old = title,
        (Some(Chunk::TaskUpdate(old)), Chunk::TaskUpdate(new)) => {
            *old = Task {
                details: appended(old.details.take(), new.details),
                output: appended(old.output.take(), new.output),
                sources: new.sources.or(old.sources.take()),
                ..new
            };
        }
        (_, chunk) => shown.push(chunk),
    }
}

fn appended(old: Option<String>, new: Option<String>) -> Option<String> {
    old.into_iter().chain(new).reduce(|old, new| old + &new)
}

fn markdown(chunks: &[Chunk]) -> Option<String> {
    let paragraphs = chunks.iter().filter_map(|chunk| match chunk {
        Chunk::MarkdownText { text } => Some(text.clone()),
        Chunk::PlanUpdate { title } => Some(format!("**{}**", one_line(title, TITLE))),
        Chunk::TaskUpdate(task) => Some(task.markdown()),
        Chunk::Blocks { .. } => None,
    });
    Some(paragraphs.collect::<Vec<_>>().join("\n\n")).filter(|text| !text.trim().is_empty())
}

impl Task {
    fn markdown(&self) -> String {
        let sign = match self.status.as_str() {
            "complete" => "✅",
            "error" => "❌",
            "in_progress" => "⏳",
            _ => "⬜",
        };
        let mut lines = vec![format!("{sign} {}", one_line(&self.title, TITLE))];
        let notes = self.details.iter().chain(&self.output).flat_map(|note| note.lines());
        lines.extend(notes.map(|line| format!("> {line}")));
        lines
            .extend(self.sources.iter().flatten().map(|Citation { text, url }| format!("> [{text}]({url})")));
        lines.join("\n")
    }
}
