//! Servidores free the room of erased texts while the chat goes on, also on the disks of a release, and when they are killed.

use std::fs::{self, File};
use std::path::Path;

use papo_kit::cluster::{Cluster, PATIENCE};
use papo_kit::{metric, until};
use rustix::fs::{FlockOperation, fcntl_lock};
use serde_json::{Value, json};

use crate::deleting::telling;
use crate::releases::{OldChat, Release};

const RELEASE: Release = Release("2a59ace");
const WORDS: [&str; 3] = ["apagada1", "apagada2", "guardada"];
/// How many messages there are of each word.
const EACH: usize = 45;
const TEXT_BYTES: usize = 8000;

#[test]
fn released_disks_shrink_although_a_servidor_is_killed_while_it_rewrites() {
    shrink_with_a_kill(None);
}

/// `previous` has the programs to which the chat is rolled back after the kill.
pub(crate) fn shrink_with_a_kill(previous: Option<&Path>) {
    let mut chat = RELEASE.start();
    let servidores = chat.cluster.servidores();
    let mut sent = Vec::new();
    for word in WORDS.iter().cycle().take(EACH * WORDS.len()) {
        // No recorded answer includes this conversation.
        let message = json!({"dst": "paula", "message": word.repeat(TEXT_BYTES / word.len())});
        sent.push(chat.must("paula", "message", &message)["index"].take());
    }
    let victim = chat.cluster.follower();
    let data = chat.cluster.data(&victim);
    // The lock of a reader keeps the rewrite from ending before the kill.
    let reader = File::open(data.join("log.db")).expect("it has a log");
    fcntl_lock(&reader, FlockOperation::LockShared).expect("readers share the log");
    delete_every_third(&mut chat, &sent);
    let copy = data.join("converting");
    until("texts are copied", PATIENCE, || {
        (copy.exists() && !telling(&copy, &WORDS[1..]).is_empty()).then_some(())
    });
    chat.cluster.process(&victim).kill9();
    drop(reader);

    let others: Vec<_> = servidores.iter().filter(|name| **name != victim).collect();
    for name in &others {
        wait_for_rewrite(&chat.cluster, name);
    }
    delete_every_third(&mut chat, &sent[1..]);
    if previous.is_some() {
        restart_all(&mut chat.cluster, previous);
        wait_for_rewrite(&chat.cluster, &victim);
        until("the unfinished copy is gone", PATIENCE, || (!copy.exists()).then_some(()));
        chat.assert_answers(RELEASE.reads());
        restart_all(&mut chat.cluster, None);
    } else {
        chat.cluster.process(&victim).start();
        chat.cluster.wait_until_whole();
        wait_for_rewrite(&chat.cluster, &victim);
    }
    for name in &servidores {
        let log = chat.cluster.data(name).join("log.db");
        until(&format!("{name} has neither the texts nor their room"), PATIENCE, || {
            let bytes = fs::read(&log).expect("it has a log");
            let is_erased =
                WORDS[..2].iter().all(|word| memchr::memmem::find(&bytes, word.as_bytes()).is_none());
            (is_erased && bytes.len() < EACH * WORDS.len() * TEXT_BYTES * 3 / 4).then_some(())
        });
        assert!(!telling(&chat.cluster.data(name), &WORDS[2..]).is_empty());
    }
    chat.assert_answers(RELEASE.reads());
    chat.assert_equal_digests();
}

fn delete_every_third(chat: &mut OldChat, sent: &[Value]) {
    for index in sent.iter().step_by(WORDS.len()) {
        chat.must("paula", "delete", &json!({"target": index}));
    }
}

fn wait_for_rewrite(cluster: &Cluster, name: &str) {
    until(&format!("{name} rewrites its log"), PATIENCE, || {
        metric(cluster.http_port(name), "papo_servidor_log_rewrites_total").filter(|count| *count > 0.0)
    });
}

fn restart_all(cluster: &mut Cluster, programs: Option<&Path>) {
    for name in cluster.servidores() {
        let servidor = cluster.process(&name);
        servidor.kill9();
        servidor.comes_from(programs);
        servidor.start();
    }
    cluster.wait_until_whole();
}
