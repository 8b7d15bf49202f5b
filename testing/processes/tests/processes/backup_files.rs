//! Backups carry files, also to and from a bucket.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, Output};
use std::time::Duration;

use papo_kit::cluster::{Cluster, PATIENCE, Shape, beside, local, mortal};
use papo_kit::s3::S3;
use papo_kit::{Asker, PlainClient, until};
use papo_protocol::operation::{StartUpload, UploadChunk};
use papo_protocol::query::{Download, QueryReply};
use papo_protocol::wire::reply::{Answer, Reply};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, FileId};
use serde_json::{Value, json};

/// A small chat. Its servidor has these variables.
fn start(variables: &[(&str, &str)]) -> Cluster {
    let shape = Shape { servidores: 1, newcomers: 0, brokers: 1, proxies: 1 };
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    variables.iter().for_each(|(name, value)| cluster.process("servidor-1").set_variable(name, value));
    cluster.start_all();
    cluster.wait_until_whole();
    cluster
}

/// Stops a chat, and starts an empty one.
fn replace(cluster: Cluster, variables: &[(&str, &str)]) -> Cluster {
    drop(cluster);
    start(variables)
}

fn papo(cluster: &Cluster, arguments: &[&str]) -> Command {
    let mut papo = mortal(&beside("papo"));
    papo.args(arguments).arg(format!("--broker={}", local(cluster.port("broker-1"))));
    papo.env("PAPO_KEYS", &cluster.reach().keys);
    papo
}

#[track_caller]
fn says(command: &mut Command) -> String {
    let Output { status, stdout, stderr } = command.output().expect("it runs");
    assert!(status.success(), "{}", String::from_utf8_lossy(&stderr));
    String::from_utf8(stdout).expect("text")
}

#[track_caller]
fn fails(command: &mut Command) -> String {
    let output = command.output().expect("it runs");
    assert!(!output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).expect("text")
}

fn text(path: &Path) -> &str {
    path.to_str().expect("it is text")
}

struct Person {
    plain: PlainClient,
    asker: Asker,
    session: String,
}

impl Person {
    fn new(cluster: &Cluster, user: &str) -> Self {
        let port = cluster.port("broker-1");
        let mut plain = PlainClient::new(port);
        let login = plain.settle("login", &json!({"user": user, "password": "uma senha comprida"}));
        let session = login.data["session"].as_str().unwrap_or_else(|| panic!("{login:?}")).to_owned();
        Self {
            plain,
            asker: Asker::new(&cluster.reach().context, local(port).into()).expect("sockets"),
            session,
        }
    }

    #[track_caller]
    fn must(&mut self, service: &str, mut keys: Value) -> Value {
        keys["session"] = json!(self.session);
        let reply = self.plain.settle(service, &keys);
        assert!(reply.is_ok(), "{reply:?}");
        reply.data
    }

    /// For requests and answers with bytes.
    fn call(&mut self, body: Body, id: String) -> Result<Answer, &'static str> {
        let request =
            Request { session: Some(self.session.clone()), request_id: Some(id), ..Request::new(body) };
        let answer = until("the request is answered for good", PATIENCE, || {
            let reply = Reply::decode(&self.asker.ask(&request, Duration::from_secs(8))?).expect("a reply");
            Some(reply.answer).filter(|answer| !answer.as_ref().is_err_and(|it| it.reason.is_worth_a_retry()))
        });
        answer.map_err(|refused| refused.reason.as_str())
    }

    fn upload(&mut self, name: &str, bytes: &[u8], thumbnail: Option<FileId>) -> FileId {
        let start = StartUpload { thumbnail, ..StartUpload::new(name, Some(bytes.len() as u64)) };
        let started = self.call(Body::Write(start.into()), format!("start-{}", bytes.len()));
        let Ok(Answer::Done(_, done)) = started else { panic!("{started:?}") };
        let file = done.file.expect("an id");
        for (offset, chunk) in (0..).step_by(CHUNK_BYTES).zip(bytes.chunks(CHUNK_BYTES)) {
            let chunk = UploadChunk::new(file, offset, chunk, false);
            self.call(Body::Write(chunk.into()), format!("{file}-{offset}")).expect("it is stored");
        }
        file
    }

    fn download(&mut self, file: FileId) -> Result<Vec<u8>, &'static str> {
        let mut bytes = Vec::new();
        loop {
            let download = Download { file, offset: bytes.len() as u64, backup: false };
            match self.call(Body::read(download), "download".to_owned())? {
                Answer::Read(QueryReply::Download(part)) if part.data.is_empty() => return Ok(bytes),
                Answer::Read(QueryReply::Download(part)) => bytes.extend(part.data),
                other => panic!("{other:?}"),
            }
        }
    }
}

/// Bytes that begin like a picture, and in which no two chunks are equal.
fn picture(size: usize) -> Vec<u8> {
    let head = b"GIF89a\x02\0\x03\0\0\0\0".iter().copied();
    head.chain((0..).map(|at: usize| (at % 251) as u8)).take(size).collect()
}

#[test]
fn a_restored_chat_has_the_same_files_for_the_same_readers() {
    const SIZES: [usize; 5] = [100, 2 * CHUNK_BYTES + 1, 0, CHUNK_BYTES, 200];
    let (old, folder) = (start(&[]), tempfile::tempdir().expect("a folder"));
    let [mut ana, _, _] = ["ana", "bia", "eva"].map(|user| Person::new(&old, user));
    let thumbnail = ana.upload("mini.gif", &picture(SIZES[0]), None);
    let photo = ana.upload("../férias \"1\".gif", &picture(SIZES[1]), Some(thumbnail));
    let [empty, public, avatar] = [2, 3, 4].map(|at| ana.upload("outro", &picture(SIZES[at]), None));
    let [deleted, unsent] = [300, 400].map(|size| ana.upload("engano", &picture(size), None));
    ana.must("channel", json!({"channel": "geral"}));
    ana.must("message", json!({"dst": "bia", "files": [photo, empty]}));
    ana.must("publish", json!({"channel": "geral", "message": "veja", "files": [public]}));
    ana.must("avatar", json!({"file": avatar}));
    let mistake = ana.must("publish", json!({"channel": "geral", "files": [deleted]}));
    ana.must("delete", json!({"target": mistake["index"]}));
    let shown = ana.must("messages", json!({"with": "bia"}))["messages"][0]["files"].take();
    assert_eq!(shown[0]["thumbnail"], json!(thumbnail));

    let (stream, dir) = (folder.path().join("chat.jsonl"), folder.path().join("dir"));
    let backup = says(&mut papo(&old, &["export", "-"]));
    assert!(!backup.contains("engano"));
    fs::write(&stream, backup).expect("written");
    assert!(says(&mut papo(&old, &["export", text(&dir)])).contains("with 5 files (0.8 MiB)"));
    assert!(says(&mut papo(&old, &["import", "--check", text(&stream)])).contains("with 5 files"));

    // Limits are for uploads, but the room for messages is kept.
    let mut new = replace(old, &[("PAPO_MAX_FILE_SIZE", "1000"), ("PAPO_MESSAGE_RESERVE", "1000000GiB")]);
    let told = fails(&mut papo(&new, &["import", text(&dir)]));
    assert!(told.contains("no room") && told.contains("again to continue"), "{told}");
    new.process("servidor-1").terminate();
    new.process("servidor-1").set_variable("PAPO_MESSAGE_RESERVE", "1MiB");
    new.process("servidor-1").start();
    new.wait_until_whole();
    let said = says(papo(&new, &["import", "-"]).stdin(File::open(&stream).expect("a file")));
    assert!(said.contains("files: 5 taken"), "{said}");

    let [mut ana, mut bia, mut eva] = ["ana", "bia", "eva"].map(|user| Person::new(&new, user));
    assert_eq!(bia.must("messages", json!({"with": "ana"}))["messages"][0]["files"], shown);
    for (file, size) in [thumbnail, photo, empty, public, avatar].into_iter().zip(SIZES) {
        assert!(bia.download(file) == Ok(picture(size)), "{size}");
        let is_public = [public, avatar].contains(&file);
        assert_eq!(eva.download(file).err(), (!is_public).then_some("no_such_file"), "{size}");
    }
    let message = ana.must("messages", json!({"with": "bia"}))["messages"][0]["index"].take();
    ana.must("delete", json!({"target": message}));
    assert!(says(&mut papo(&new, &["import", text(&dir)])).contains("files: 0 taken"));
    for file in [thumbnail, photo, deleted, unsent] {
        assert_eq!(ana.download(file), Err("no_such_file"));
    }
}

#[test]
fn backups_in_a_bucket_are_rotated_guarded_and_restored() {
    let Some(s3) = S3::start() else { return };
    let old = start(&[]);
    let (address, names) = (s3.address("noite"), || s3.objects().into_keys().collect::<Vec<_>>());
    let with_bucket = |cluster: &Cluster, command: &str, to: &str, flags: &[&str]| {
        let mut papo = papo(cluster, &[command, to]);
        papo.args(flags).envs(s3.variables());
        papo
    };
    let back_up = |cluster: &Cluster, flags: &[&str]| with_bucket(cluster, "backup", &address, flags);
    assert!(fails(&mut back_up(&old, &["--check-age=1h"])).contains("there is no backup in s3://"));
    let mut ana = Person::new(&old, "ana");
    for _ in 0..2 {
        says(&mut back_up(&old, &["--keep=2"]));
    }
    let early = names();
    // Its backup has more than one part.
    let bytes = picture(13 << 19);
    let file = ana.upload("grande.gif", &bytes, None);
    ana.must("message", json!({"dst": "ana", "message": "veja", "files": [file]}));
    assert!(says(&mut back_up(&old, &["--keep=2"])).contains("with 1 file (6.5 MiB), verified"));
    let kept = names();
    assert!(kept.len() == 2 && kept[0] == early[1], "{early:?} {kept:?}");
    says(&mut back_up(&old, &["--check-age=1h"]));
    let told = fails(back_up(&old, &[]).env("AWS_SECRET_ACCESS_KEY", "outra"));
    assert!(told.contains("credentials"), "{told}");

    let new = replace(old, &[]);
    assert!(fails(&mut back_up(&new, &["--keep=1"])).contains("the chat lacks 2 of the 2"));
    assert_eq!(names(), kept);
    assert!(!says(&mut with_bucket(&new, "import", &s3.address(&kept[0]), &[])).contains("files:"));
    says(&mut with_bucket(&new, "import", &address, &[]));
    assert!(Person::new(&new, "ana").download(file) == Ok(bytes));

    let without_files = replace(new, &[]);
    assert!(
        says(&mut with_bucket(&without_files, "import", &address, &["--no-files"])).contains("1 left out")
    );
    assert!(fails(&mut back_up(&without_files, &["--keep=1"])).contains("lacks the files of 1 of the 1"));
    assert_eq!(names(), kept);
}
