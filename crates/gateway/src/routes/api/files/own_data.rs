//! `GET /api/v1/own_data`: a zip file with an account's settings, messages and files. It is made of the account's own reads.

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use axum::http::header::{CONTENT_DISPOSITION, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use papo_client::operation::Login;
use papo_client::query::{
    DescribeOwnMail, Directory, Download, FindPeople, Limit, ListScheduled, LocalTime, OwnMessagePage,
    OwnMessages, Person, Preferences, Query, QueryReply, SavedMessages, Sidebar, Tokens,
};
use papo_client::{Answer, Reason, Refusal};
use papo_protocol::log::Index;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{FileId, FileInfo};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::Transfer;
use super::caller::{Caller, may_pass, pause, unexpected};
use super::headers::disposition;
use super::zip_stream::ZipStream;
use crate::routes::refused::Refused;

/// After this many files the rest goes into another download, because a zip's directory stays in memory until its end.
const FILES: usize = 5000;
/// The most bytes that are kept of a file's name. File systems allow 255.
const NAME_BYTES: usize = 120;

/// Reads from the chat in the account's name.
struct Reader {
    caller: Caller,
    /// The index that all reads reflect.
    seen: Index,
    /// How long a read is repeated while the chat is unavailable.
    patience: Duration,
}

/// The path in the zip and the size of each file.
type Files = BTreeMap<FileId, (String, u64)>;

pub(super) async fn serve(transfer: &Transfer<'_>) -> Result<Response, Refused> {
    let Transfer { transfers, caller, .. } = transfer;
    let after = transfer.query().get("after").map_or(Ok(0), |after| after.parse()).map_err(|_| {
        Refused::new(Reason::BadRequest, "`after` must be an index.", "`after` deve ser um índice.")
    })?;
    let login = caller.ask(Request::new(Body::Write(Login::default().into()))).await?;
    let Ok(Answer::Done(_, done)) = login.answer else { return Err(unexpected()) };
    let stall = 2 * transfers.stall;
    let place = transfer.take_place(&transfer.memory.zips, stall).await?;
    let mut reader = Reader { caller: caller.clone(), seen: login.index, patience: Duration::ZERO };
    // These come before the status, so that a refusal is not a broken body.
    let first = reader.messages(after).await?;
    let person = reader.person(&done.user.unwrap_or_default()).await?;
    reader.patience = stall;
    let name = disposition(&format!("papo-{}.zip", person.user), false);
    let (zip, body) = ZipStream::new(transfer, stall);
    tokio::spawn(async move {
        let _place = place;
        if let Err(error) = reader.write(zip, person, first).await {
            tracing::debug!(%error, "the download of an account's data has ended early");
        }
    });
    Ok(([(CONTENT_TYPE, "application/zip"), (CONTENT_DISPOSITION, &name)], body).into_response())
}

/// Returns the line of a message, with the paths of its files. Adds these files to those of the zip.
fn line_of(mut message: Value, attached: &[FileInfo], files: &mut Files) -> String {
    for (at, FileInfo { id, name, size, .. }) in attached.iter().enumerate() {
        message["files"][at]["path"] = path(*id, name).into();
        files.insert(*id, (path(*id, name), *size));
    }
    format!("{message}\n")
}

impl Reader {
    async fn write(&self, mut zip: ZipStream, person: Person, mut page: OwnMessagePage) -> io::Result<()> {
        let (mut files, mut missing) = (Files::new(), Vec::new());
        write_json(&mut zip, "account.json", self.account(&person).await?).await?;
        self.write_saved(&mut zip).await?;
        self.write_scheduled(&mut zip, &mut files).await?;
        if let Some(avatar) = person.avatar {
            let info = self.caller.state(avatar).await?.info;
            files.insert(avatar, (path(info.id, &info.name), info.size));
        }
        zip.begin("messages.jsonl", None)?;
        loop {
            for message in &page.messages {
                zip.write(line_of(json!(message), &message.files, &mut files).as_bytes()).await?;
            }
            let Some(after) = page.next.filter(|_| files.len() < FILES) else { break };
            page = self.messages(after).await?;
        }
        for (file, (path, size)) in files {
            if !self.write_file(&mut zip, file, &path, size).await? {
                missing.push(path);
            }
        }
        if !missing.is_empty() {
            write_json(&mut zip, "missing-files.json", missing.into()).await?;
        }
        if let Some(after) = page.next {
            zip.begin("INCOMPLETE.txt", None)?;
            let text = format!(
                "There are more messages and files. Add the last line to the chat's address to download them.\n\
                 Há mais mensagens e arquivos. Acrescente a última linha ao endereço do chat para baixá-los.\n\
                 {}?after={after}\n",
                super::OWN_DATA
            );
            zip.write(text.as_bytes()).await?;
        }
        zip.finish().await
    }

    async fn account(&self, person: &Person) -> Result<Value, Refused> {
        let joined = Directory { member: Some(person.user.as_str().into()), ..Directory::default() };
        let (QueryReply::Directory(mut directory), preferences, QueryReply::Sidebar(sidebar)) =
            (self.read(joined).await?, self.read(Preferences {}).await?, self.read(Sidebar {}).await?)
        else {
            return Err(unexpected());
        };
        let QueryReply::Tokens(mut list) = self.read(Tokens::default()).await? else {
            return Err(unexpected());
        };
        let local_time = json!(self.read(LocalTime::of(person.user.as_str().into())).await?);
        let mail = self.read(DescribeOwnMail::default()).await?;
        directory.channels.retain(|channel| channel.joined);
        list.tokens.retain(|token| token.user == person.user);
        Ok(json!({
            "profile": person,
            "memberships": directory.channels,
            "preferences": preferences,
            "sidebar": sidebar,
            "time_zone": local_time["time_zone"],
            "mail": mail,
            "tokens": list.tokens,
        }))
    }

    async fn write_scheduled(&self, zip: &mut ZipStream, files: &mut Files) -> io::Result<()> {
        let mut query = ListScheduled::default();
        loop {
            let QueryReply::ListScheduled(page) = self.read(query.clone()).await? else {
                return Err(unexpected().into());
            };
            if query.after.is_none() && (page.next.is_some() || !page.messages.is_empty()) {
                zip.begin("scheduled.jsonl", None)?;
            }
            for message in &page.messages {
                zip.write(line_of(json!(message), &message.files, files).as_bytes()).await?;
            }
            query.after = page.next;
            if query.after.is_none() {
                return Ok(());
            }
        }
    }

    async fn write_saved(&self, zip: &mut ZipStream) -> io::Result<()> {
        zip.begin("saved.jsonl", None)?;
        let mut before = None;
        loop {
            let QueryReply::SavedMessages(page) =
                self.read(SavedMessages { before, limit: Limit::default() }).await?
            else {
                return Err(unexpected().into());
            };
            for message in &page.messages {
                zip.write(format!("{}\n", json!(message)).as_bytes()).await?;
            }
            before = page.next;
            if before.is_none() {
                return Ok(());
            }
        }
    }

    /// Returns false if the file is deleted or lost, or the account may no longer read it.
    async fn write_file(&self, zip: &mut ZipStream, file: FileId, path: &str, size: u64) -> io::Result<bool> {
        let is_lost = |refused: &Refused| refused.failure.reason == Refusal::FileLost.into();
        let mut bytes = match self.chunk(file, 0).await {
            Err(refused) if is_lost(&refused) => return Ok(false),
            Err(refused) if refused.failure.reason == Refusal::NoSuchFile.into() => return Ok(false),
            bytes => bytes?,
        };
        zip.begin(path, Some(size))?;
        let mut offset = 0;
        loop {
            zip.write(&bytes).await?;
            offset += bytes.len() as u64;
            if offset == size {
                return Ok(true);
            } else if bytes.is_empty() {
                return Err(unexpected().into());
            }
            bytes = match self.chunk(file, offset).await {
                // The beginning is sent already, and stays in the zip.
                Err(refused) if is_lost(&refused) => return Ok(false),
                bytes => bytes?,
            };
        }
    }

    async fn person(&self, user: &str) -> Result<Person, Refused> {
        match self.read(FindPeople { users: vec![user.into()], ..FindPeople::default() }).await? {
            QueryReply::FindPeople(mut found) => found.people.pop().ok_or_else(unexpected),
            _ => Err(unexpected()),
        }
    }

    async fn messages(&self, after: Index) -> Result<OwnMessagePage, Refused> {
        match self.read(OwnMessages { after }).await? {
            QueryReply::OwnMessages(page) => Ok(*page),
            _ => Err(unexpected()),
        }
    }

    async fn chunk(&self, file: FileId, offset: u64) -> Result<Vec<u8>, Refused> {
        match self.read(Download { file, offset, backup: false }).await? {
            QueryReply::Download(part) => Ok(part.data),
            _ => Err(unexpected()),
        }
    }

    async fn read(&self, query: impl Into<Query>) -> Result<QueryReply, Refused> {
        let (request, began) =
            (Request { seen: self.seen, ..Request::new(Body::read(query)) }, Instant::now());
        loop {
            match self.caller.ask(request.clone()).await.map(|reply| reply.answer) {
                Ok(Ok(Answer::Read(reply))) => return Ok(reply),
                Ok(_) => return Err(unexpected()),
                Err(Refused { failure, .. }) if may_pass(&failure) && began.elapsed() < self.patience => {
                    sleep(pause(&failure)).await;
                }
                Err(refused) => return Err(refused),
            }
        }
    }
}

impl From<Refused> for io::Error {
    fn from(refused: Refused) -> Self {
        Self::other(refused.failure.reason.as_str())
    }
}

async fn write_json(zip: &mut ZipStream, name: &str, value: Value) -> io::Result<()> {
    zip.begin(name, None)?;
    let text = format!("{value:#}\n");
    // A slow client would keep the much larger value in memory.
    drop(value);
    zip.write(text.as_bytes()).await
}

/// Returns a path that every system can unpack, and that stays in its folder. A long name keeps its end, which has the extension.
fn path(file: FileId, name: &str) -> String {
    let name = name.replace(|letter: char| letter.is_control() || r#"/\:*?"<>|"#.contains(letter), "_");
    let end = (name.len().saturating_sub(NAME_BYTES)..name.len()).find_map(|start| name.get(start..));
    format!("files/{file}-{}", end.unwrap_or_default().trim_end_matches(['.', ' ']))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn any_name_stays_in_the_folder_and_keeps_its_extension(name in "(\\PC|[\\\\/:.\n\0]){0,250}") {
            let path = path(FileId(1), &format!("{name}.pdf"));
            let rest = path.strip_prefix("files/0000000000000001-").unwrap().strip_suffix(".pdf").unwrap();
            prop_assert!(rest.len() < NAME_BYTES && !rest.contains(['/', '\\', ':', '\n', '\0']));
        }
    }
}
