//! Files in a real S3 bucket, beside those on the disks.

use std::io::{ErrorKind, Read, Write};
use std::net::{TcpListener, TcpStream};

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, Shape, local};
use papo_kit::s3::S3;
use papo_kit::until;
use papo_protocol::CHUNK_BYTES;
use serde_json::{Value, json};

use crate::deleting::telling;
use crate::operators::operate;

/// A person at a gateway, in the channel `geral`.
pub(crate) struct Person {
    pub(crate) gateway: Gateway,
    pub(crate) session: String,
}

/// A file in a message.
pub(crate) struct Sent {
    file: String,
    pub(crate) message: Value,
    bytes: Vec<u8>,
}

impl Person {
    pub(crate) fn new(cluster: &Cluster) -> Self {
        let gateway = Gateway::start(cluster, "gateway", &[]);
        let session = gateway.session("ana");
        gateway.call(&session, "channel", &json!({ "channel": "geral" })).ok();
        Self { gateway, session }
    }

    pub(crate) fn call(&self, service: &str, data: &Value) -> Value {
        self.gateway.call(&self.session, service, data).ok()
    }

    /// Sends a file of three chunks that repeats `words`.
    pub(crate) fn send(&self, words: &str) -> Sent {
        let bytes: Vec<u8> = words.bytes().cycle().take(2 * CHUNK_BYTES + 1000).collect();
        let file = self.gateway.upload(&self.session, "notas.txt", &bytes).ok()["file"].take();
        let message = self.call("publish", &json!({ "channel": "geral", "files": [file] }))["index"].take();
        Sent { file: file.as_str().expect("an id").to_owned(), message, bytes }
    }

    #[track_caller]
    pub(crate) fn assert_gets(&self, sent: &Sent) {
        let answer = self.gateway.download(&self.session, &sent.file, &[]);
        assert_eq!(answer.status, 200, "{}", answer.body);
        assert!(answer.bytes == sent.bytes, "{} other bytes came back", answer.bytes.len());
    }
}

/// Gives every servidor the bucket, from its next start on.
pub(crate) fn configure(cluster: &mut Cluster, variables: &[(&str, String)]) {
    for name in cluster.servidores() {
        let servidor = cluster.process(&name);
        servidor.set_variable("PAPO_FILES_BUCKET", "s3://papo/files");
        variables.iter().for_each(|(name, value)| servidor.set_variable(name, value));
    }
}

fn start_with(variables: &[(&str, String)]) -> Cluster {
    let mut cluster = Cluster::lay_out(Shape::default(), &std::env::temp_dir(), &|_, _, port| local(port));
    configure(&mut cluster, variables);
    cluster.start_all();
    cluster.wait_until_whole();
    cluster
}

fn wait_for_log(cluster: &Cluster, words: &str) {
    let says = |name: &String| cluster.log_tail(name, 1000).contains(words);
    until(&format!("a log says `{words}`"), PATIENCE, || cluster.servidores().into_iter().find(says));
}

#[test]
fn files_in_a_bucket_are_encrypted_and_live_beside_those_on_the_disks_until_they_are_deleted() {
    let Some(server) = S3::start() else { return };
    let mut cluster = Cluster::start();
    let ana = Person::new(&cluster);
    let old = ana.send("on the disks ");
    configure(&mut cluster, &server.variables());
    for name in cluster.servidores() {
        cluster.process(&name).terminate();
        cluster.process(&name).start();
        cluster.wait_until_whole();
    }

    let new = ana.send("in the bucket ");
    let objects = server.objects();
    assert!(objects.values().map(Vec::len).sum::<usize>() > new.bytes.len(), "{:?}", objects.keys());
    for (name, bytes) in &objects {
        assert!(name.starts_with("files/") && name.contains(&new.file), "{name}");
        assert_eq!(memchr::memmem::find(bytes, b"in the bucket"), None, "{name} is not encrypted");
    }
    for name in cluster.servidores() {
        assert_eq!(telling(&cluster.data(&name).join("files"), &["in the bucket in the bucket"]), [""; 0]);
    }

    // The keys must reach a servidor that was not there when they were made.
    let coordinator = cluster.coordinator();
    cluster.process(&coordinator).kill9();
    let later = ana.send("after a failover ");
    cluster.wipe_data(&coordinator);
    cluster.process(&coordinator).start();
    cluster.wait_until_whole();
    for _ in cluster.servidores() {
        [&old, &new, &later].into_iter().for_each(|sent| ana.assert_gets(sent));
    }

    until("their texts are searched", PATIENCE, || {
        let found = ana.call("search", &json!({ "query": "disks OR bucket OR failover" }));
        (found["messages"].as_array()?.len() == 3).then_some(())
    });

    ana.call("detach", &json!({ "target": new.message, "file": new.file }));
    for name in cluster.servidores() {
        until("its text is gone", PATIENCE, || {
            telling(&cluster.data(&name), &["in the bucket in the bucket"]).is_empty().then_some(())
        });
    }
    until("its objects are gone", PATIENCE, || {
        server.objects().keys().all(|name| name.contains(&later.file)).then_some(())
    });
    assert_eq!(ana.gateway.download(&ana.session, &new.file, &[]).status, 404);
    [&old, &later].into_iter().for_each(|sent| ana.assert_gets(sent));
    cluster.assert_alike();
}

#[test]
fn while_the_bucket_is_down_uploads_fail_and_deletions_wait_for_it() {
    let Some(mut server) = S3::start() else { return };
    let mut cluster = start_with(&server.variables());
    let ana = Person::new(&cluster);
    let (kept, deleted) = (ana.send("kept "), ana.send("deleted "));
    server.stop();

    let file = ana.call("upload", &json!({ "name": "a", "size": 1 }))["file"].take();
    let part = format!("PUT /api/v1/files/{}?offset=0", file.as_str().expect("an id"));
    let bearer = format!("authorization: Bearer {}", ana.session);
    assert_eq!(ana.gateway.send(&part, &[&bearer], b"a").refusal(), (503, "bucket_failed"));
    wait_for_log(&cluster, "the bucket's server is unreachable");
    ana.call("delete", &json!({ "target": deleted.message }));
    assert_eq!(ana.gateway.download(&ana.session, &deleted.file, &[]).status, 404);

    // The next coordinator must finish the deletion.
    let coordinator = cluster.coordinator();
    cluster.process(&coordinator).kill9();
    server.resume();
    until("the deleted objects are gone", PATIENCE, || {
        server.objects().keys().all(|name| !name.contains(&deleted.file)).then_some(())
    });
    ana.assert_gets(&kept);
    assert_eq!(ana.gateway.send(&part, &[&bearer], b"a").ok()["complete"], true);
}

#[test]
fn a_missing_or_damaged_object_is_lost_but_none_at_a_wrong_address() {
    let Some(server) = S3::start() else { return };
    let mut cluster = start_with(&server.variables());
    let ana = Person::new(&cluster);
    let sent = ana.send("kept ");
    let (name, bytes) = server.objects().pop_first().expect("there are three");
    let wait_for_failure = |cluster: &Cluster, words: &str| {
        until(words, PATIENCE, || {
            operate(cluster, &["files", "check"]).err().filter(|said| said.contains(words))
        })
    };
    for harmed in [None, Some(vec![1; bytes.len()])] {
        server.set_object(&name, harmed);
        wait_for_failure(&cluster, &sent.file);
        until("a download says so", PATIENCE, || {
            (ana.gateway.download(&ana.session, &sent.file, &["range: bytes=0-0"]).status == 410)
                .then_some(())
        });
        server.set_object(&name, Some(bytes.clone()));
        until("it is whole again", PATIENCE, || operate(&cluster, &["files", "check"]).ok());
        ana.assert_gets(&sent);
    }

    for name in cluster.servidores() {
        cluster.process(&name).terminate();
        cluster.process(&name).set_variable("PAPO_FILES_BUCKET", "s3://papo/mistyped");
    }
    cluster.start_all();
    cluster.wait_until_whole();
    let said = wait_for_failure(&cluster, "address has changed");
    assert!(!said.contains(&sent.file), "{said}");
}

#[test]
fn uploads_and_downloads_name_a_frozen_bucket() {
    let Some(server) = S3::start() else { return };
    let cluster = start_with(&server.variables());
    let ana = Person::new(&cluster);
    let sent = ana.send("kept ");
    server.set_frozen(true);
    let upload = || ana.gateway.upload(&ana.session, "a", b"a");
    let download = || ana.gateway.download(&ana.session, &sent.file, &[]);
    // On a busy machine the gateway may give up first. Without the servidor's help it always does.
    let named = |refusal: (u16, &str)| (refusal == (503, "bucket_failed")).then_some(());
    std::thread::scope(|scope| {
        scope.spawn(|| until("an upload names the bucket", PATIENCE, || named(upload().refusal())));
        until("a download names the bucket", PATIENCE, || named(download().refusal()));
    });
    server.set_frozen(false);
    until("files pass again", PATIENCE, || (upload().status < 300 && download().status == 200).then_some(()));
    ana.assert_gets(&sent);
}

#[test]
fn messages_pass_an_upload_that_waits_for_a_silent_bucket() {
    let silent = TcpListener::bind(local(0)).expect("a port");
    let endpoint = format!("http://{}", silent.local_addr().expect("an address"));
    let credentials = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"].map(|name| (name, "unused".to_owned()));
    let cluster = start_with(&[&credentials[..], &[("PAPO_S3_ENDPOINT", endpoint)]].concat());
    let ana = Person::new(&cluster);
    let bearer = format!("authorization: Bearer {}", ana.session);
    // Servidores also ask whether the bucket answers, with a GET.
    let is_put = |mut stream: &TcpStream| {
        let mut method = [0; 3];
        stream.read_exact(&mut method).is_ok() && &method == b"PUT"
    };
    silent.set_nonblocking(true).expect("a socket");

    // On a busy machine the servidor may give up first. One that holds messages back always does.
    until("a message is confirmed while a chunk waits", PATIENCE, || {
        let mut upload =
            ana.gateway.send_head("POST /api/v1/files?name=a HTTP/1.0", &[&bearer, "content-length: 1"]);
        upload.write_all(b"a").expect("it reads");
        let mut chunk =
            until("the chunk arrives", PATIENCE, || Some(silent.accept().ok()?.0).filter(|it| is_put(it)));
        ana.call("publish", &json!({ "channel": "geral", "message": "ainda aqui" }));
        chunk.set_nonblocking(true).expect("a socket");
        chunk.read_to_end(&mut Vec::new()).err().filter(|error| error.kind() == ErrorKind::WouldBlock)
    });
}
